// Reads the Retry-After header (RFC 9110, 10.2.3).
#pragma once

#include <cstdint>
#include <string>

namespace circula::node {

// The requested delay in seconds, from a number or an HTTP date. 0 if the value is invalid or not after `now_s`.
[[nodiscard]] std::uint64_t retry_after_seconds(const std::string& value, std::int64_t now_s);

}  // namespace circula::node
