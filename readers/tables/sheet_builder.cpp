#include "readers/tables/sheet_builder.h"

#include <algorithm>
#include <span>
#include <utility>

#include "client/text/typed_text.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {

SheetBuilder::SheetBuilder(TableBudget& budget) : budget_(budget), hidden_columns_(limit("columns")) {}

void SheetBuilder::set(std::size_t row, std::size_t column, Cell cell) {
  if (cell.text.empty()) return;
  check_limit("columns", column + 1, {row});
  std::vector<Cell>& cells = rows_.try_emplace(row, Row{row, {}}).first->second.cells;
  check_limit("rows", rows_.size());
  const std::size_t width = std::max(cells.size(), column + 1);
  budget_.spend(width - cells.size(), std::max(cell.text.size(), cell.lines.size()));
  cells.resize(width);
  cells[column] = std::move(cell);
}

void SheetBuilder::hide_columns(std::size_t first, std::size_t last) {
  const std::size_t end = std::min(last + 1, hidden_columns_.size());
  if (first < end)
    std::fill_n(hidden_columns_.begin() + static_cast<std::ptrdiff_t>(first), end - first, true);
}

void SheetBuilder::merge(CellRange range) {
  if (range.first_row > range.last_row) std::swap(range.first_row, range.last_row);
  if (range.first_column > range.last_column) std::swap(range.first_column, range.last_column);
  if (range.first_row == 0) throw Refusal("workbook");
  range.last_column = std::min(range.last_column, hidden_columns_.size() - 1);
  if (range.first_column > range.last_column) return;
  if (range.first_row == range.last_row && range.first_column == range.last_column) return;
  budget_.spend(range.last_column - range.first_column + 1, 0);
  merges_.push_back(range);
}

void SheetBuilder::annotate(std::string_view text) {
  std::string annotation = typed_name(text);
  if (annotation.empty()) return;
  budget_.spend(1, annotation.size());
  table_.annotations.push_back(std::move(annotation));
}

void SheetBuilder::annotate_page(std::string_view text) {
  std::string plain;
  for (const std::string& part : all_matches("page_text", text)) plain += part + " ";
  annotate(plain);
}

// Sweeps down the sheet, with the latest range of each column. Report generators write overlapping ranges, of which
// only the first takes effect.
void SheetBuilder::apply_merges() {
  std::ranges::stable_sort(merges_, {},
                           [](const CellRange& one) { return std::pair(one.first_row, one.first_column); });
  std::vector<CellRange> latest(hidden_columns_.size());
  auto next = merges_.begin();
  for (auto& [number, row] : rows_) {
    for (; next != merges_.end() && next->first_row <= number; ++next) {
      const auto columns =
          std::span(latest).subspan(next->first_column, next->last_column - next->first_column + 1);
      if (std::ranges::any_of(columns, [&](const CellRange& one) { return one.last_row >= next->first_row; }))
        continue;
      std::ranges::fill(columns, *next);
      if (next->first_row == number && !row.at(next->first_column).text.empty())
        table_.merges.push_back(*next);
    }
    for (std::size_t column = 0; column < row.cells.size(); ++column) {
      const CellRange& range = latest[column];
      if (range.last_row >= number && (range.first_row != number || range.first_column != column))
        row.cells[column] = {};
    }
  }
}

Table SheetBuilder::finish() && {
  apply_merges();
  for (const std::size_t number : hidden_rows_) {
    if (const auto found = rows_.find(number); found != rows_.end()) found->second.is_hidden = true;
  }
  for (auto& [number, row] : rows_) {
    while (!row.cells.empty() && row.cells.back().text.empty()) row.cells.pop_back();
    if (!row.cells.empty()) table_.rows.push_back(std::move(row));
  }
  for (std::size_t column = 0; column < hidden_columns_.size(); ++column) {
    if (hidden_columns_[column]) table_.hidden_columns.insert(column);
  }
  return std::move(table_);
}

}  // namespace circula::cli::tables
