#include "node/http/retry_after.h"

#include <algorithm>
#include <cstdlib>
#include <ctime>

namespace circula::node {

std::uint64_t retry_after_seconds(const std::string& value, std::int64_t now_s) {
  if (value.find_first_not_of("0123456789") == std::string::npos)
    return std::strtoull(value.c_str(), nullptr, 10);  // saturates
  // A recipient must also accept the two obsolete formats.
  for (const char* format : {"%a, %d %b %Y %T GMT", "%A, %d-%b-%y %T GMT", "%a %b %d %T %Y"}) {
    std::tm date{};
    if (const char* end = strptime(value.c_str(), format, &date); end != nullptr && *end == '\0')
      return static_cast<std::uint64_t>(std::max<std::int64_t>(timegm(&date) - now_s, 0));
  }
  return 0;
}

}  // namespace circula::node
