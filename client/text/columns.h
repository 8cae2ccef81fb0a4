// Alignment by terminal columns. A Chinese character takes three bytes and two columns.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace circula::cli {

[[nodiscard]] std::size_t display_width(std::string_view text);

// Adds spaces up to `width`. Wider text is unchanged.
[[nodiscard]] std::string align_left(std::string_view text, std::size_t width);
[[nodiscard]] std::string align_right(std::string_view text, std::size_t width);

// Breaks lines at spaces and between Chinese characters. The text starts at column `indent`, and so do its
// continuation lines. For Circula's own text only: quoted_text.h wraps user text.
[[nodiscard]] std::string wrapped(std::string_view text, std::size_t indent, std::size_t width);

// One line for each row, with left-aligned cells two spaces apart.
[[nodiscard]] std::string aligned_rows(const std::vector<std::vector<std::string>>& rows,
                                       std::size_t indent = 2);

}  // namespace circula::cli
