// Assembles a worksheet from what an .xlsx or .xls file lists, in any order. The functions throw Refusal.
//
// Rows count from 1, and columns from 0. Time and memory do not depend on the height of a merged range.
#pragma once

#include <map>
#include <string_view>
#include <vector>

#include "readers/tables/table.h"

namespace circula::cli::tables {

// Anything smaller shows no character.
inline constexpr double kVisibleRowPoints = 2;
inline constexpr double kVisibleColumnCharacters = 0.3;

class SheetBuilder {
 public:
  explicit SheetBuilder(TableBudget& budget);

  void set(std::size_t row, std::size_t column, Cell cell);
  void hide_row(std::size_t row) { hidden_rows_.push_back(row); }
  void hide_columns(std::size_t first, std::size_t last);
  void merge(CellRange range);
  void annotate(std::string_view text);
  // For a page header or footer, which contains codes such as &R.
  void annotate_page(std::string_view text);

  [[nodiscard]] Table finish() &&;

 private:
  void apply_merges();

  TableBudget& budget_;
  Table table_;
  std::map<std::size_t, Row> rows_;
  std::vector<std::size_t> hidden_rows_;
  std::vector<bool> hidden_columns_;
  std::vector<CellRange> merges_;
};

}  // namespace circula::cli::tables
