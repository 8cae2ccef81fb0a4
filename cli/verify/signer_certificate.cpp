#include "cli/verify/signer_certificate.h"

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include "cli/shell/command.h"
#include "client/files/local_file.h"
#include "crypto/key_file.h"
#include "crypto/openssl.h"
#include "crypto/try.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

constexpr std::size_t kCertificateFileBytesMax = std::size_t{1} << 20;

void free_certificates(STACK_OF(X509) * list) { sk_X509_pop_free(list, X509_free); }
using X509List = crypto::Owned<STACK_OF(X509), free_certificates>;

// OpenSSL 3.0 has no default identifier, and needs it on every certificate that an SM2 key has signed.
void append_certificate(const X509List& list, X509* certificate) {
  crypto::require_success(sk_X509_push(list.get(), certificate) > 0);
  if (X509_get_signature_nid(certificate) != NID_SM2_with_SM3) return;
  ASN1_OCTET_STRING* identifier = crypto::created(ASN1_OCTET_STRING_new());
  X509_set0_distinguishing_id(certificate, identifier);
  crypto::require_success(
      ASN1_STRING_set(identifier, crypto::kSm2Identifier.data(), crypto::kSm2Identifier.size()) == 1);
}

Result<X509List> read_certificates(const std::string& path) {
  CIRCULA_TRY(const std::string text, read_text(path, kCertificateFileBytesMax));
  X509List list(crypto::created(sk_X509_new_null()));
  const int size = static_cast<int>(text.size());
  const std::uint8_t* der = crypto::as_bytes(text).data();
  if (X509* only = d2i_X509(nullptr, &der, size)) {
    append_certificate(list, only);
    return list;
  }
  const crypto::Owned<BIO, BIO_free_all> pem(crypto::created(BIO_new_mem_buf(text.data(), size)));
  const auto no_passphrase = [](char*, int, int, void*) { return -1; };
  while (X509* next = PEM_read_bio_X509(pem.get(), nullptr, no_passphrase, nullptr))
    append_certificate(list, next);
  const bool is_at_end = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  ERR_clear_error();
  if (is_at_end && sk_X509_num(list.get()) > 0) return list;
  return error(Code::E_FORMAT, UserMessage("{} must contain X.509 certificates in PEM, or one in DER", path));
}

std::string distinguished_name(const X509_NAME* name) {
  const crypto::Owned<BIO, BIO_free_all> out(crypto::created(BIO_new(BIO_s_mem())));
  crypto::require_success(X509_NAME_print_ex(out.get(), name, 0, XN_FLAG_RFC2253 & ~ASN1_STRFLGS_ESC_MSB) >=
                          0);
  char* data = nullptr;
  const long size = BIO_get_mem_data(out.get(), &data);
  return ledger::shown_text(std::string_view(data, static_cast<std::size_t>(size)));
}

}  // namespace

Result<CertifiedSigner> certify_signer(const ledger::Receipt& receipt, std::uint64_t time_s,
                                       const std::string& path, const std::string& ca_path) {
  CIRCULA_TRY(const auto chain, read_certificates(path));
  CIRCULA_TRY(const auto trusted, read_certificates(ca_path));
  X509* leaf = sk_X509_value(chain.get(), 0);
  const auto key = crypto::member_public_key(X509_get0_pubkey(leaf));
  const auto signer = std::ranges::find_if(receipt.signatures, [&](const ledger::Receipt::Signed& one) {
    return key == crypto::MemberPublicKey{one.key, one.signature.scheme()};
  });
  if (signer == receipt.signatures.end())
    return error(Code::E_TRUST,
                 UserMessage("the key of the first certificate in {} did not sign this record", path));
  // Chinese CAs also issue an encryption certificate, whose private key is held in escrow.
  if ((X509_get_key_usage(leaf) & (KU_DIGITAL_SIGNATURE | KU_NON_REPUDIATION)) == 0)
    return error(Code::E_TRUST, UserMessage("{} is not a signing certificate", path));

  const crypto::Owned<X509_STORE_CTX, X509_STORE_CTX_free> context(crypto::created(X509_STORE_CTX_new()));
  crypto::require_success(X509_STORE_CTX_init(context.get(), nullptr, leaf, chain.get()) == 1);
  X509_STORE_CTX_set0_trusted_stack(context.get(), trusted.get());
  X509_STORE_CTX_set_flags(context.get(), X509_V_FLAG_PARTIAL_CHAIN);
  X509_STORE_CTX_set_time(context.get(), 0, static_cast<time_t>(time_s));
  if (X509_verify_cert(context.get()) != 1)
    return error(Code::E_TRUST,
                 UserMessage("{} was not valid under {} at {}: {}", path, ca_path,
                             ledger::format_time(static_cast<ledger::Seconds>(time_s)),
                             X509_verify_cert_error_string(X509_STORE_CTX_get_error(context.get()))));
  return CertifiedSigner{signer->key, distinguished_name(X509_get_subject_name(leaf)),
                         distinguished_name(X509_get_issuer_name(leaf))};
}

}  // namespace circula::cli
