// Separates a table's data rows from its titles, totals and notes, and selects one account and currency.
#pragma once

#include <string>
#include <vector>

#include "cli/reconcile/layout.h"
#include "cli/reconcile/statement.h"

namespace circula::cli::bank {

struct SelectedRow {
  const tables::Row* row = nullptr;
  std::string label;     // "opening" or "closing" for a stated balance; empty for a data row
  tables::Cell balance;  // of a labelled row
};

struct RowSelection {
  std::vector<SelectedRow> rows;
  std::vector<tables::Cell> period_dates;  // from title rows that mention a period
};

// Records every other row below the headings in `statement.skipped`. Throws Refusal.
[[nodiscard]] RowSelection select_rows(const tables::Table& table, const Layout& layout,
                                       const ReadOptions& options, Statement& statement);

}  // namespace circula::cli::bank
