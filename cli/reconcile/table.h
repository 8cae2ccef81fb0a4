// Rows and cells of a CSV file or a worksheet, before they are interpreted. The functions throw Refusal.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/reconcile/refusal.h"

namespace circula::cli::bank {

struct Cell {
  std::string text;        // without surrounding spaces and text guards
  bool is_number = false;  // a workbook's numeric cell, whose decimal mark is always '.'
  std::string lines = {};  // the original text, if it has line breaks
};

struct Row {
  std::size_t number = 0;  // from 1, as a spreadsheet counts
  std::vector<Cell> cells;

  // An empty cell beyond the end of the row.
  [[nodiscard]] const Cell& at(std::size_t column) const;
};

struct Table {
  std::string sheet;      // empty for CSV
  std::vector<Row> rows;  // without empty ones
  bool has_1904_dates = false;
  // Why parsing stopped early. It matters only if the separator turns out to be the right one.
  std::optional<Refusal> fault;
};

// Enforces the size limits over all sheets of a file.
class TableBudget {
 public:
  // Skips an empty row.
  void append(Table& table, Row row);

 private:
  std::size_t cells_ = 0;
  std::size_t bytes_ = 0;
};

[[nodiscard]] Cell text_cell(std::string_view text, std::size_t row);
[[nodiscard]] Cell number_cell(double value);

// REQUIRES valid UTF-8, with \n at the end of each line. With `has_prose`, a correctly quoted file may contain cells that
// would otherwise suggest a stray quote.
[[nodiscard]] Table read_csv(std::string_view text, char separator, bool has_prose = false);
[[nodiscard]] std::vector<Table> read_xlsx(std::string_view bytes);
[[nodiscard]] std::vector<Table> read_xls(std::string_view bytes);

}  // namespace circula::cli::bank
