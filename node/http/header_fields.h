// Request headers whose values are lists: content negotiation and entity tags (RFC 9110).
#pragma once

#include <string_view>

namespace circula::node {

// Whether an Accept or Accept-Encoding header lists `name` with a weight above 0. Wildcards do not match.
// REQUIRES: `name` is in lower case.
[[nodiscard]] bool lists_as_acceptable(std::string_view header, std::string_view name);

// Whether If-None-Match is `*` or lists `tag`, by weak comparison (13.1.2). `tag` includes its quotes.
[[nodiscard]] bool matches_entity_tag(std::string_view if_none_match, std::string_view tag);

}  // namespace circula::node
