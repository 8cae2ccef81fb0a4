// Values of headers: content negotiation, entity tags, ranges and dates (RFC 9110).
#pragma once

#include <cstdint>
#include <ctime>
#include <optional>
#include <string>
#include <string_view>

namespace circula::node {

// Whether an Accept or Accept-Encoding header lists `name` with a weight above 0. Wildcards do not match.
// REQUIRES: `name` is in lower case.
[[nodiscard]] bool lists_as_acceptable(std::string_view header, std::string_view name);

// Whether If-None-Match is `*` or lists `tag`, by weak comparison (13.1.2). `tag` includes its quotes.
[[nodiscard]] bool matches_entity_tag(std::string_view if_none_match, std::string_view tag);

// Bytes [begin, end). It is empty if a request for it cannot be satisfied.
struct ByteRange {
  std::uint64_t begin = 0, end = 0;
  friend bool operator==(const ByteRange&, const ByteRange&) = default;
};
// What a Range header selects of `size` bytes (14.1.2). Nothing if the header is to be ignored: it is absent or
// malformed, or lists several ranges.
[[nodiscard]] std::optional<ByteRange> selected_range(std::string_view header, std::uint64_t size);

// 5.6.7.
[[nodiscard]] std::string http_date(std::time_t time);

}  // namespace circula::node
