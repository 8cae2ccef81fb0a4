#include "node/imports/cell_link.h"

#include <fmt/core.h>

#include <boost/algorithm/string/case_conv.hpp>

#include "ledger/values/pi_scan.h"
#include "ledger/values/web_link.h"

namespace circula::node::imports {
namespace {

constexpr std::string_view kHttp = "http://", kHttps = "https://";

std::size_t origin_size(std::string_view link) {
  const std::size_t slashes = link.find('/');
  const bool has_scheme = slashes != std::string_view::npos && link.substr(slashes).starts_with("//");
  return std::min(link.find_first_of("/?#", has_scheme ? slashes + 2 : 0), link.size());
}

// Whether the first character of `rest` is one that ledger::check_web_link() refuses after the host.
bool needs_percent_encoding(std::string_view rest) {
  if (rest.front() != '%') return std::string_view(R"( "'<>[\]^`{|})").find(rest.front()) != rest.npos;
  return rest.size() < 3 || rest.substr(1, 2).find_first_not_of("0123456789ABCDEFabcdef") != rest.npos;
}

std::string percent_encoded(char c) { return fmt::format("%{:02X}", static_cast<unsigned char>(c)); }

}  // namespace

std::optional<LinkFault> link_fault(const std::string& link, bool allows_http, std::uint32_t rules) {
  std::string secure = link;
  if (allows_http && link.starts_with(kHttp)) secure.replace(0, kHttp.size(), kHttps);
  if (ledger::check_web_link(rules, secure, {})) return std::nullopt;
  if (!secure.starts_with(kHttps)) return LinkFault{"link_scheme"};
  const std::size_t path = origin_size(secure);
  if (!ledger::check_web_link(rules, secure.substr(0, path), {})) return LinkFault{"link_host"};
  for (std::size_t at = path; at < secure.size(); ++at) {
    if (needs_percent_encoding(std::string_view(secure).substr(at)))
      return LinkFault{"link_character", secure.substr(at, 1)};
  }
  return LinkFault{ledger::find_personal_data(rules, secure) ? "link_personal_data" : "link_size"};
}

std::string ascii_link(std::string_view link) {
  std::string ascii;
  for (const char c : link)
    ascii += static_cast<unsigned char>(c) < 0x80 ? std::string(1, c) : percent_encoded(c);
  return ascii;
}

std::string repaired_link(std::string_view link, bool allows_http) {
  const std::size_t path = origin_size(link);
  std::string repaired = boost::to_lower_copy(std::string(link.substr(0, path)), std::locale::classic());
  if (!allows_http && repaired.starts_with(kHttp)) repaired.replace(0, kHttp.size(), kHttps);
  // Any other text with a dot could be a file's name.
  if (repaired.starts_with("www.")) repaired.insert(0, kHttps);
  for (std::size_t at = path; at < link.size(); ++at)
    repaired +=
        needs_percent_encoding(link.substr(at)) ? percent_encoded(link[at]) : std::string(1, link[at]);
  return repaired;
}

}  // namespace circula::node::imports
