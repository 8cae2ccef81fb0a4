#include "client/nodes/connector_address.h"

#include <boost/url/parse.hpp>

#include "client/text/quoted_text.h"
#include "ledger/trade/delivery.h"
#include "node/http/http_message.h"
#include "node/http/public_origin.h"
#include "node/http/redacted_url.h"

namespace circula::cli::connector {
namespace {

bool is_loopback_host(std::string_view host) {
  return host == "127.0.0.1" || host == "localhost" || host == "[::1]";
}

}  // namespace

Result<std::string> connector_origin(std::string_view address) {
  const std::string text = node::lower_case(address);
  const auto url = boost::urls::parse_uri(text);
  if (url && !url->has_userinfo() && !url->has_query() && !url->has_fragment() &&
      !url->encoded_host().empty()) {
    const std::string path(url->encoded_path()), host(url->encoded_host());
    const bool is_private = url->scheme() == "https" || (url->scheme() == "http" && is_loopback_host(host));
    if (is_private && (path.empty() || path == "/" || path == kContactPath))
      return std::string(url->encoded_origin());
  }
  return error(Code::E_USAGE,
               UserMessage("{} is not a connector's address; write it as https://HOST or https://HOST:PORT",
                           quoted_text(node::redacted_url(address))));
}

Result<std::string> process_of_origin(const std::string& origin) {
  const std::string authority = origin.substr(origin.find("//") + 2);
  const bool has_port = node::without_port(authority).size() != authority.size();
  const std::string process =
      std::string(ledger::kConnectorProcessPrefix) + authority + (has_port ? "" : ":443");
  const bool keeps_scheme = origin.starts_with("http:") || !is_loopback_host(node::without_port(authority));
  if (process.size() <= ledger::kProcessNameBytesMax && !authority.starts_with('[') && keeps_scheme)
    return process;
  return error(Code::E_CONFIG,
               UserMessage("a delivery cannot record the address {}; use a public host name or IPv4 address, "
                           "of at most 54 characters with its port",
                           origin),
               "http.origin");
}

std::optional<std::string> origin_in_process(std::string_view process) {
  if (!process.starts_with(ledger::kConnectorProcessPrefix)) return std::nullopt;
  std::string_view authority = process.substr(ledger::kConnectorProcessPrefix.size());
  const bool is_local = is_loopback_host(node::without_port(authority));
  if (!is_local && authority.ends_with(":443")) authority = node::without_port(authority);
  const auto origin = connector_origin((is_local ? "http://" : "https://") + std::string(authority));
  return origin ? std::optional(*origin) : std::nullopt;
}

}  // namespace circula::cli::connector
