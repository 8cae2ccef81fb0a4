#include "cli/tables/table.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "cli/shell/typed_text.h"
#include "cli/tables/vocabulary.h"
#include "crypto/utf8.h"

namespace circula::cli::tables {

const Cell& Row::at(std::size_t column) const {
  static const Cell empty;
  return column < cells.size() ? cells[column] : empty;
}

void TableBudget::append(Table& table, Row row) {
  check_limit("cells", cells_ += row.cells.size());
  const std::size_t before = bytes_;
  for (const Cell& cell : row.cells)
    bytes_ += std::max(cell.text.size(), cell.text.empty() ? 0 : cell.lines.size());
  // Every cell of a workbook can refer to the same long shared string.
  check_limit("unpacked_bytes", bytes_);
  if (bytes_ > before) table.rows.push_back(std::move(row));
  check_limit("rows", table.rows.size());
}

Cell text_cell(std::string_view text, std::size_t row) {
  check_limit("cell_bytes", text.size(), {row});
  if (crypto::first_invalid_utf8(text)) throw Refusal("workbook", {row});
  std::string trimmed = typed_name(text);
  const auto guarded = captures("guarded", trimmed);
  return {guarded.empty() ? std::move(trimmed) : typed_name(guarded[0] + guarded[1] + guarded[2]), false,
          std::string(guarded.empty() && text.find('\n') != std::string_view::npos ? text : "")};
}

Cell number_cell(double value) {
  // Spreadsheets keep 15 digits, and their sums leave binary residue far below any minor unit.
  constexpr int kDigits = 15;
  const double rounded = std::abs(value) < 1e9 ? std::round(value * 1e6) / 1e6 : value;
  std::array<char, 32> text{};
  const auto end = std::to_chars(text.begin(), text.end(), rounded, std::chars_format::general, kDigits);
  return {std::string(text.begin(), end.ptr), true};
}

std::string padded_text(const Cell& cell) {
  const auto width = static_cast<std::size_t>(cell.format ? cell.format->width : 0);
  if (cell.text.size() >= width || cell.text.find_first_not_of("0123456789") != std::string::npos)
    return cell.text;
  return std::string(width - cell.text.size(), '0') + cell.text;
}

bool may_have_lost_digits(const Cell& cell) { return matches("lost_digits", cell.text); }

}  // namespace circula::cli::tables
