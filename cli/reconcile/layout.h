// Finds the heading row of a table and the role of each column. The functions throw Refusal.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/reconcile/read_options.h"
#include "cli/tables/table.h"

namespace circula::cli::bank {

struct Column {
  std::size_t index = 0;
  std::string heading;       // "#3" without a heading row
  std::string unit;          // "USD" in "Amount (USD)"
  bool is_negative = false;  // as in "支出金额(-元)"
  std::size_t rank = 0;      // the lowest is preferred
};

struct Layout {
  tables::Row headings;                                // number 0 if there are none
  std::size_t first_row = 0;                           // index of the first row below them
  std::map<std::string, Column, std::less<>> columns;  // by role
  std::vector<Column> references;

  [[nodiscard]] bool has(std::string_view role) const { return columns.contains(role); }
  // An empty cell if no column has this role, or if the cell is a placeholder such as "-".
  [[nodiscard]] const tables::Cell& cell(const tables::Row& row, std::string_view role) const;
  [[nodiscard]] tables::Location location(const tables::Row& row, std::string_view role) const;
  [[nodiscard]] std::string heading(std::size_t index) const;
};

// A layout has "date" with "amount" or with "credit" and "debit"; or else "member" and "balance", but no "date".
[[nodiscard]] std::optional<Layout> find_layout(const tables::Table& table, const ReadOptions& options);
// The error for a file in which no table has a layout. It quotes the row that most resembles headings.
[[nodiscard]] tables::Refusal missing_headings(const std::vector<tables::Table>& tables);

[[nodiscard]] bool has_digit(const tables::Cell& cell);

}  // namespace circula::cli::bank
