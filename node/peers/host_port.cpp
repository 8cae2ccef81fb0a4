#include "node/peers/host_port.h"

#include <algorithm>
#include <boost/asio/ip/address.hpp>
#include <charconv>

namespace circula::node {

std::string HostPort::text() const {
  const bool is_ipv6 = host.find(':') != std::string::npos;
  return (is_ipv6 ? "[" + host + "]" : host) + ":" + std::to_string(port);
}

ledger::Result<HostPort> parse_host_port(std::string_view text, std::string_view key) {
  const auto bad = [&](const UserMessage& what) {
    return ledger::error(
        ledger::Code::E_CONFIG,
        UserMessage("invalid address \"{}\": {}; use HOST:PORT, such as 192.0.2.7:7400 or [2001:db8::7]:7400",
                    text, what),
        std::string(key));
  };
  if (text.find("//") != std::string_view::npos) return bad("a URL is not allowed");
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos || text.ends_with(']')) return bad("the port is missing");
  const std::string_view digits = text.substr(colon + 1);
  std::uint16_t port = 0;
  const auto [end, failed_at] = std::from_chars(digits.begin(), digits.end(), port);
  if (digits.empty() || end != digits.end() || failed_at != std::errc())
    return bad("the port must be 0 to 65,535");
  std::string_view host = text.substr(0, colon);
  const bool in_brackets = host.starts_with('[') && host.ends_with(']');
  if (in_brackets) host = host.substr(1, host.size() - 2);
  if (host.empty()) return bad("the host is missing");
  if (in_brackets || host.find(':') != std::string_view::npos) {
    boost::system::error_code failed;
    const auto address = boost::asio::ip::make_address_v6(std::string(host), failed);
    if (failed) return bad("the IPv6 address is malformed");
    return HostPort{address.to_string(), port};
  }
  if (std::ranges::any_of(host, [](char c) { return c == ' ' || c == '[' || c == ']' || c == '/'; }))
    return bad("the host name is malformed");
  return HostPort{std::string(host), port};
}

}  // namespace circula::node
