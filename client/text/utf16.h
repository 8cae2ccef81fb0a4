// UTF-16, as Windows tools write it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace circula::cli {

// The position of the high byte in each code unit, if the text starts with a byte-order mark or an ASCII character in UTF-16.
[[nodiscard]] std::optional<std::size_t> utf16_high_byte(std::string_view text);

// Converts to UTF-8. Leaves a character that continues in the next chunk in `bytes`.
[[nodiscard]] std::string take_utf16_text(std::string& bytes, std::size_t high);

}  // namespace circula::cli
