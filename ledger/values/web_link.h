// Links in records. The syntax is a fixed subset of RFC 3986, because a URL library's verdict can change between
// its versions:
//
//   "https://" host [":" port] [("/" | "?" | "#") rest]
//
// The host is a lower-case ASCII domain name of at least two labels, so it is neither an IP address nor preceded by
// credentials. The rest contains no spaces, quotes, angle brackets or backslashes. Nodes never fetch a link.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "ledger/values/outcome.h"

namespace circula::ledger {

// At most 500 bytes: E_FORMAT, E_PI_FIELD. The empty text passes.
[[nodiscard]] Result<void> check_web_link(std::uint32_t rules, std::string_view link,
                                          const std::string& field);
// The same under rules 1.
[[nodiscard]] inline Result<void> check_web_link(std::string_view link, const std::string& field) {
  return check_web_link(1, link, field);
}

}  // namespace circula::ledger
