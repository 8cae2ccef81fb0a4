// A table as a person sees it (docs/reference/tables.md). Every reader of tables starts here. Unless they return a
// Result, the functions throw Refusal.
#pragma once

#include "readers/tables/options.h"
#include "readers/tables/reading.h"
#include "readers/tables/table.h"

namespace circula::cli::tables {

// `rows` contains only the rows to read, and a merged cell is repeated in each of its rows. Hidden rows about which the
// user has not decided set `fault`.
struct Sheet : Table {
  std::vector<Row> omitted;                              // hidden, struck through, or skipped on request
  std::set<std::pair<std::size_t, std::size_t>> merged;  // row number and column of each repetition
  Reading reading;

  // Set by take_headings(), which leaves only the rows below the headings in `rows`.
  std::vector<Row> titles;
  Row headings;                                   // number 0 if there are none
  std::vector<std::vector<std::string>> remarks;  // by column: the other texts of a heading with several rows

  [[nodiscard]] bool is_merged(const Row& row, std::size_t column) const {
    return merged.contains({row.number, column});
  }
  // "#3" for a column without a heading.
  [[nodiscard]] std::string heading(std::size_t column) const;
  // The normalized() texts of the filled cells, without repetitions of merged ones.
  [[nodiscard]] std::vector<std::string> own_texts(const Row& row) const;
};

[[nodiscard]] Sheet visible_sheet(Table table, const Options& options);
// The sheet that the user has named, or else all that are not hidden.
[[nodiscard]] std::vector<Sheet> visible_sheets(std::vector<Table> tables, const Options& options);

// For a reader without options. Hidden columns are empty, and no message mentions an option.
[[nodiscard]] Result<std::vector<Sheet>> read_sheets(std::string_view bytes);

// The text that a number displays if it is a percentage, a date or a code with leading zeros; otherwise empty.
[[nodiscard]] std::string formatted_text(const Cell& cell, bool has_1904_dates);

}  // namespace circula::cli::tables
