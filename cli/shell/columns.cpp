#include "cli/shell/columns.h"

#include <fmt/core.h>

#include <algorithm>

namespace circula::cli {

std::size_t display_width(std::string_view text) {
  // fmt pads by display width but does not export it. No text is wider than twice its bytes.
  const std::size_t field = 2 * text.size();
  const std::size_t padding = align_left(text, field).size() - text.size();
  return field - padding;
}

std::string align_left(std::string_view text, std::size_t width) {
  return fmt::format("{:<{}}", text, width);
}

std::string align_right(std::string_view text, std::size_t width) {
  return fmt::format("{:>{}}", text, width);
}

std::string aligned_rows(const std::vector<std::vector<std::string>>& rows, std::size_t indent) {
  std::vector<std::size_t> widths;
  for (const auto& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t cell = 0; cell + 1 < row.size(); ++cell)
      widths[cell] = std::max(widths[cell], display_width(row[cell]));
  }
  std::string text;
  for (const auto& row : rows) {
    std::string line(indent, ' ');
    for (std::size_t cell = 0; cell < row.size(); ++cell) line += align_left(row[cell], widths[cell]) + "  ";
    text += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
  }
  return text;
}

}  // namespace circula::cli
