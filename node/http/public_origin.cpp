#include "node/http/public_origin.h"

#include <boost/url/parse.hpp>
#include <boost/url/url_view.hpp>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/http/http_message.h"
#include "node/http/redacted_url.h"

namespace circula::node {
namespace {

constexpr std::string_view kScheme = "https://";
constexpr std::string_view kUsualPort = "443";

}  // namespace

ledger::Result<std::string> secure_origin(std::string_view text) {
  for (const std::string_view loopback : {"http://127.0.0.1:", "http://localhost:"}) {
    if (!text.starts_with(loopback)) continue;
    if (text.ends_with('/')) text.remove_suffix(1);
    const auto port = crypto::u64_from_decimal(text.substr(loopback.size()));
    if (port && *port != 0 && *port <= UINT16_MAX) return std::string(text);
  }
  CIRCULA_TRY(const auto origin, PublicOrigin::parse(text));
  return origin.text();
}

std::string_view without_port(std::string_view host_header) {
  if (host_header.starts_with('[')) return host_header.substr(0, host_header.find(']') + 1);
  return host_header.substr(0, host_header.find(':'));
}

ledger::Result<PublicOrigin> PublicOrigin::parse(std::string_view text) {
  const std::string lower = lower_case(text);
  const auto url = boost::urls::parse_uri(lower);
  const bool is_origin = url && url->scheme() == "https" && !url->host().empty() && !url->has_userinfo() &&
                         (url->path().empty() || url->path() == "/") && !url->has_query() &&
                         !url->has_fragment();
  const auto port =
      crypto::u64_from_decimal(is_origin && url->has_port() ? std::string_view(url->port()) : kUsualPort);
  if (!is_origin || !port || *port == 0 || *port > UINT16_MAX)
    return ledger::error(
        ledger::Code::E_CONFIG,
        UserMessage("\"{}\" is not of the form https://HOST or https://HOST:PORT", redacted_url(text)));
  PublicOrigin origin;
  origin.host_ = std::string(url->encoded_host());
  origin.port_ = std::to_string(*port);
  origin.text_ = std::string(kScheme) + origin.host_;
  if (origin.port_ != kUsualPort) origin.text_ += ":" + origin.port_;
  return origin;
}

bool PublicOrigin::is_named_by(std::string_view host_header) const {
  const std::string_view host = without_port(host_header);
  const std::string_view port = host_header.substr(host.size());
  return lower_case(host) == host_ && (port.empty() || port == ":" + port_);
}

}  // namespace circula::node
