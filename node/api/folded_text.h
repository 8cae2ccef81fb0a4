// Normalises names and search queries, so that they match across case, width, accents and Chinese scripts.
//
// Not part of the rules: no block or proof depends on it.
#pragma once

#include <string>
#include <string_view>

namespace circula::node::api {

// The cut-off for stored descriptions. Folding expands some characters elevenfold, which would overflow a row's
// length field.
inline constexpr std::size_t kFoldedBytesMax = 10'000;

// Applies Unicode compatibility and case folding, removes accents and simplifies Chinese. Each run of punctuation,
// spaces or invalid UTF-8 becomes one space; the result has none at either end.
[[nodiscard]] std::string folded_text(std::string_view text);

}  // namespace circula::node::api
