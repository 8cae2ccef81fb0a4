#include "client/text/columns.h"

#include <fmt/core.h>

#include <algorithm>

namespace circula::cli {
namespace {

bool can_break_line(std::string_view text, std::size_t at) {
  constexpr std::size_t kHanBytes = 3;
  const auto is_han = [&](std::size_t lead) {
    const auto byte = static_cast<unsigned char>(text[lead]);
    return byte >= 0xE4 && byte <= 0xE9;  // U+4000 to U+9FFF
  };
  if (text[at] == ' ' || text[at] == '\n') return text[at] == '\n' || text[at - 1] != ' ';
  if (at < kHanBytes) return false;
  const std::string_view previous = text.substr(at - kHanBytes, kHanBytes);
  constexpr std::string_view kPauses[] = {"，", "。", "、", "；", "："};
  return (is_han(at) && is_han(at - kHanBytes)) || std::ranges::count(kPauses, previous) != 0;
}

}  // namespace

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

std::string wrapped(std::string_view text, std::size_t indent, std::size_t width) {
  std::string out;
  std::size_t column = indent;
  while (!text.empty()) {
    std::size_t end = 1;
    while (end < text.size() && !can_break_line(text, end)) ++end;
    std::string_view piece = text.substr(0, end);  // a word, with the spaces or the newline before it
    text.remove_prefix(end);
    const bool is_newline = piece.front() == '\n';
    if (is_newline || (column > indent && column + display_width(piece) > width)) {
      piece.remove_prefix(is_newline ? 1 : std::min(piece.size(), piece.find_first_not_of(' ')));
      out += "\n" + std::string(indent, ' ');
      column = indent;
    }
    out += piece;
    column += display_width(piece);
  }
  return out;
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
