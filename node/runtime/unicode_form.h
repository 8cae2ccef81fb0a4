// Unicode normalisation (UAX #15) in O(n log n) time. Use this instead of utf8proc_map() and utf8proc_NFC(), whose time
// is quadratic in a run of combining marks. The results are the same.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace circula::node {

enum class UnicodeForm : std::uint8_t { kNfc, kNfkc, kNfkdCaseFolded, kNfdCaseFolded };

// Empty if the text is not UTF-8.
[[nodiscard]] std::string normalised(std::string_view text, UnicodeForm form);

}  // namespace circula::node
