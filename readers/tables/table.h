// Rows and cells of a CSV file or a worksheet, before they are interpreted. The functions throw Refusal.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "readers/tables/refusal.h"

namespace circula::cli::tables {

// How a workbook displays one number: the section of its format code that applies to the value.
struct NumberFormat {
  std::string code;   // the whole format code, for messages
  std::string unit;   // the text around the digits, such as ¥, RMB or 万元; without signs, brackets and %
  int scale = 0;      // displayed = stored × 10^scale: 2 for 0%, -3 for #,##0, and -4 for 0!.0,
  int decimals = -1;  // displayed decimal places; -1: as many as the value has
  int width = 0;      // digits to which the whole part is padded with zeros, as by 000000
  bool is_percent = false;  // a percent sign is displayed; any factor of 100 is part of `scale`
  bool is_date = false;     // or a time
  // The display contradicts the value: it has no digits (;;; or "paid"), or the opposite sign. Never set for zero.
  bool hides_value = false;
};

struct Cell {
  std::string text;        // without surrounding spaces and text guards; for a number, the stored value
  bool is_number = false;  // a workbook's numeric cell, whose decimal mark is always '.'
  std::string lines = {};  // the original text, if it has line breaks or irregular spaces
  std::shared_ptr<const NumberFormat> format =
      {};                  // null if General, and for text that is displayed as it is
  bool is_struck = false;  // some or all of the text is struck through
  // An error value such as #REF!, also in CSV. A formula without a stored result has the text #N/A.
  bool is_error = false;
  bool was_guarded = false;  // written as '007 or ="007"
};

struct Row {
  std::size_t number = 0;  // from 1, as a spreadsheet counts
  std::vector<Cell> cells;
  bool is_hidden = false;  // by hand, by a filter, in a collapsed group, or with no height

  // An empty cell beyond the end of the row.
  [[nodiscard]] const Cell& at(std::size_t column) const;
};

// Inclusive. Rows count as Row::number does, and columns as Row::at() does.
struct CellRange {
  std::size_t first_row = 0;
  std::size_t last_row = 0;
  std::size_t first_column = 0;
  std::size_t last_column = 0;
};

struct Table {
  std::string sheet;      // empty for CSV
  std::vector<Row> rows;  // in ascending order, without empty ones
  bool has_1904_dates = false;
  // Why parsing stopped early. It matters only if the separator turns out to be the right one.
  std::optional<Refusal> fault;
  bool is_hidden = false;
  std::set<std::size_t> hidden_columns;
  // Merged ranges, sorted by their first cell, and disjoint. The other cells of a range are empty. A range whose first
  // cell is empty is omitted.
  std::vector<CellRange> merges;
  std::vector<std::string> annotations;  // the texts of page headers and footers, text boxes and comments
  std::string encoding;                  // set by read_tables() for a text file
};

// Enforces the size limits over all sheets of a file.
class TableBudget {
 public:
  void spend(std::size_t cells, std::size_t bytes);

 private:
  std::size_t cells_ = 0;
  std::size_t bytes_ = 0;
};

[[nodiscard]] Cell text_cell(std::string_view text, std::size_t row);
// A plain decimal of at most 15 significant digits, without the binary residue of sums. From 10^15, it has an exponent.
// NaN and infinity give an error value.
[[nodiscard]] Cell number_cell(double value);
// NaN unless the whole text is a number.
[[nodiscard]] double parse_double(std::string_view text);

// For a code or a reference: the text, with the leading zeros that a number's format displays.
[[nodiscard]] std::string padded_text(const Cell& cell);
// Whether a spreadsheet may have rounded a long code to 15 digits: 1.23457E+17, or more than 15 digits of which only
// zeros follow the 15th.
[[nodiscard]] bool may_have_lost_digits(const Cell& cell);

// REQUIRES valid UTF-8, with \n at the end of each line. With `has_prose`, a correctly quoted file may contain cells that
// would otherwise suggest a stray quote.
[[nodiscard]] Table read_csv(std::string_view text, char separator, bool has_prose = false);
[[nodiscard]] std::vector<Table> read_xlsx(std::string_view bytes);
[[nodiscard]] std::vector<Table> read_xls(std::string_view bytes);

}  // namespace circula::cli::tables
