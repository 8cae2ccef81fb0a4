#include "services/common/certificate.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <algorithm>
#include <ctime>
#include <memory>

#include "node/http/public_origin.h"
#include "services/common/jwt.h"

namespace circula::cli::service {
namespace {

void free_chain(STACK_OF(X509) * chain) { sk_X509_pop_free(chain, X509_free); }
using CertificateChain = std::unique_ptr<STACK_OF(X509), decltype(&free_chain)>;

CertificateChain parse_chain(std::string_view pem) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> source(
      BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), &BIO_free);
  CertificateChain chain(sk_X509_new_null(), &free_chain);
  if (!source || !chain) throw std::bad_alloc();
  while (X509* certificate = PEM_read_bio_X509(source.get(), nullptr, nullptr, nullptr))
    sk_X509_push(chain.get(), certificate);
  return chain;
}

X509_STORE* system_authorities() {
  static X509_STORE* const authorities = [] {
    X509_STORE* store = X509_STORE_new();
    if (store == nullptr) throw std::bad_alloc();
    X509_STORE_set_default_paths(store);
    return store;
  }();
  return authorities;
}

ledger::Seconds certificate_time(const ASN1_TIME* time) {
  std::tm parts{};
  return ASN1_TIME_to_tm(time, &parts) == 1 ? timegm(&parts) : 0;
}

// Builds the path as a client does, because a chain may also contain an expired cross-certificate that nobody needs.
ledger::Period period_of_path(X509* leaf, const CertificateChain& chain) {
  const std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> path(X509_STORE_CTX_new(),
                                                                             &X509_STORE_CTX_free);
  if (!path || X509_STORE_CTX_init(path.get(), system_authorities(), leaf, chain.get()) != 1)
    throw std::bad_alloc();
  (void)X509_verify_cert(path.get());  // the authority may be unknown here
  ledger::Period period{certificate_time(X509_get0_notBefore(leaf)),
                        certificate_time(X509_get0_notAfter(leaf))};
  for (int depth = 1; depth < X509_STORE_CTX_get_num_untrusted(path.get()); ++depth) {
    X509* issuer = sk_X509_value(X509_STORE_CTX_get0_chain(path.get()), depth);
    if (issuer == nullptr || X509_self_signed(issuer, 0) == 1)
      break;  // clients have their own copy of a root
    period.from = std::max(period.from, certificate_time(X509_get0_notBefore(issuer)));
    period.to = std::min(period.to, certificate_time(X509_get0_notAfter(issuer)));
  }
  return period;
}

}  // namespace

std::string host_of_origin(std::string_view origin) {
  return std::string(node::without_port(origin.substr(origin.find("//") + 2)));
}

Certificate::Certificate(std::string_view chain, std::string origin) : origin_(std::move(origin)) {
  const CertificateChain parsed = parse_chain(chain);
  if (X509* leaf = sk_X509_value(parsed.get(), 0)) {
    const std::string host = host_of_origin(origin_);
    period_ = period_of_path(leaf, parsed);
    matches_name_ = X509_check_ip_asc(leaf, host.c_str(), 0) == 1 ||
                    X509_check_host(leaf, host.data(), host.size(), 0, nullptr) == 1;
  }
  ERR_clear_error();
}

Result<void> Certificate::check_period() const {
  const ledger::Seconds now_s = wall_seconds();
  if (period_.contains(now_s)) return {};
  if (now_s >= period_.to)
    return error(Code::E_CONFIG, UserMessage("the certificate for {} expired at {}; renew it", origin_,
                                             ledger::format_time(period_.to)));
  return error(Code::E_CONFIG,
               UserMessage("the certificate for {} is not valid before {}; check this machine's clock",
                           origin_, ledger::format_time(period_.from)));
}

Result<void> Certificate::check_name() const {
  if (matches_name_) return {};
  return error(
      Code::E_CONFIG,
      UserMessage("the certificate for {} was issued for another name; replace it, or correct http.origin",
                  origin_));
}

}  // namespace circula::cli::service
