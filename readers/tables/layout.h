// The roles of a table's columns: which contains the amount, its currency, its status and so on. The functions throw
// Refusal.
#pragma once

#include "readers/tables/sheet.h"

namespace circula::cli::tables {

struct Column {
  std::size_t index = 0;
  std::string heading;       // "#3" without a heading row
  bool is_negative = false;  // as in "支出金额(-元)"
  std::size_t rank = 0;      // the lowest is preferred
};

using Candidates = std::map<std::string, std::vector<Column>>;  // by role

// The vocabulary's role for a heading; empty if it is unknown.
[[nodiscard]] std::string heading_role(const std::string& heading);
// Options::columns takes precedence over the vocabulary.
[[nodiscard]] Candidates role_candidates(const Row& headings, const Options& options);
// Refuses a heading in Options::columns that the sheet does not have.
void check_chosen_columns(const Sheet& sheet, const Candidates& candidates, const Options& options);
// The index for a role that Options::columns assigns to "#3".
[[nodiscard]] std::optional<std::size_t> numbered_column(const Options& options, const std::string& role);

// Refuses to read amounts from a hidden column that the user has not chosen, and notes any other hidden column.
void check_visible(Sheet& sheet, std::size_t column, std::string_view role, bool is_amount, bool is_chosen);

struct Layout {
  std::map<std::string, Column, std::less<>> columns;  // by role

  // Chooses among the candidates for each role. Visible and filled columns are preferred.
  void assign(Sheet& sheet, const Candidates& candidates, const Options& options);
  // Chooses the currency column that belongs to the amounts, since a statement may have both those of the transaction
  // and those that were booked. `currency` is the expected one.
  void pair_currency(const Sheet& sheet, std::size_t amounts, const std::string& currency,
                     const Options& options);

  [[nodiscard]] bool has(std::string_view role) const { return columns.contains(role); }
  // An empty cell if no column has this role, or if the cell is a placeholder such as "-".
  [[nodiscard]] const Cell& cell(const Row& row, std::string_view role) const;
  [[nodiscard]] Location location(const Row& row, std::string_view role) const;
  [[nodiscard]] Refusal refusal(std::string_view problem, const Row& row, std::string_view role) const;

  // Whether the user has defined the row's direction or status as "ignore".
  [[nodiscard]] bool is_ignored(const Row& row, const Options& options) const;
  // True without a status column.
  [[nodiscard]] bool is_booked(const Row& row, const Options& options) const;
  // "credit", "debit", or empty if it is unknown. A heading can define its codes, as in "借贷标志(1收2付)".
  [[nodiscard]] std::string direction(const Row& row, const Options& options) const;
  // False without a direction column.
  [[nodiscard]] bool is_debit(const Row& row, const Options& options) const;
  [[nodiscard]] bool is_flagged_reversal(const Row& row) const;
};

[[nodiscard]] bool has_digit(const Cell& cell);

}  // namespace circula::cli::tables
