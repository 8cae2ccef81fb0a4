#include "node/http/redacted_url.h"

#include <fmt/core.h>

namespace circula::node {

std::string redacted_url(std::string_view url) {
  constexpr auto kNone = std::string_view::npos;
  const std::size_t colon = url.find(':'), at = url.rfind('@'), query = url.find('?');
  const std::size_t authority = colon < at && url.substr(colon).starts_with("://") ? colon + 3 : 0;
  if (at != kNone && query < at)
    return fmt::format("{}***", url.substr(0, authority));  // either may contain the other
  std::string shown(url.substr(0, query));
  if (at != kNone) shown.replace(authority, at - authority, "***");
  return query == kNone ? shown : shown + "?***";
}

}  // namespace circula::node
