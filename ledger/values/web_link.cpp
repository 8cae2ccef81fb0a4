#include "ledger/values/web_link.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kWebLinkBytesMax = 500;

bool is_host_character(char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-'; }

bool is_host_label(std::string_view label) {
  constexpr std::size_t kLabelMax = 63;
  return !label.empty() && label.size() <= kLabelMax && label.front() != '-' && label.back() != '-' &&
         std::ranges::all_of(label, is_host_character);
}

bool is_link_authority(std::string_view host) {
  if (const std::size_t colon = host.find(':'); colon != std::string_view::npos) {
    const auto port = crypto::u64_from_decimal(host.substr(colon + 1));
    if (!port || *port == 0 || *port > UINT16_MAX) return false;
    host = host.substr(0, colon);
  }
  std::size_t dot = host.find('.');
  if (dot == std::string_view::npos) return false;
  for (; dot != std::string_view::npos; dot = host.find('.')) {
    if (!is_host_label(host.substr(0, dot))) return false;
    host.remove_prefix(dot + 1);
  }
  return is_host_label(host) && host.front() >= 'a';  // browsers read a final number as an IP address
}

// Whether the first character of `rest` is allowed after the host.
bool starts_with_link_character(std::string_view rest) {
  const char c = rest.front();
  if (c == '%')
    return rest.size() >= 3 &&
           rest.substr(1, 2).find_first_not_of("0123456789ABCDEFabcdef") == std::string_view::npos;
  return is_host_character(c) || (c >= 'A' && c <= 'Z') ||
         std::string_view("._~:/?#@!$&()*+,;=").find(c) != std::string_view::npos;
}

}  // namespace

Result<void> check_web_link(std::uint32_t rules, std::string_view link, const std::string& field) {
  if (link.empty()) return {};
  CIRCULA_TRY(check_plain_text(link, kWebLinkBytesMax, field));
  constexpr std::string_view kScheme = "https://";
  const std::size_t end = std::min(link.find_first_of("/?#", kScheme.size()), link.size());
  if (!link.starts_with(kScheme) || !is_link_authority(link.substr(kScheme.size(), end - kScheme.size())))
    return error(Code::E_FORMAT,
                 "the link must start with https:// and a lower-case ASCII domain name, as in "
                 "https://example.com/terms",
                 field);
  for (std::size_t at = end; at < link.size(); ++at) {
    if (!starts_with_link_character(link.substr(at)))
      return error(Code::E_FORMAT,
                   UserMessage("the link has an invalid character at byte {}; percent-encode it", at), field);
  }
  return check_text(rules, link, kWebLinkBytesMax, field);
}

}  // namespace circula::ledger
