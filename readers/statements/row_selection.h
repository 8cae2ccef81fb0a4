// Separates a table's data rows from its titles, totals and notes, and selects one account and currency.
#pragma once

#include <string>
#include <vector>

#include "readers/statements/layout.h"
#include "readers/statements/statement.h"

namespace circula::cli::bank {

struct SelectedRow {
  const tables::Row* row = nullptr;
  std::string label;     // "opening" or "closing" for a stated balance; empty for a data row
  tables::Cell balance;  // of a labelled row
};

struct RowSelection {
  std::vector<SelectedRow> rows;
  std::vector<tables::Cell> period_dates;  // from title rows that mention a period
  std::vector<tables::Cell> dates;         // also of the other accounts and currencies
  bool has_currencies = false;             // a column or a label gives each row's currency
};

// Records every other row below the headings in `sheet.reading`. Throws Refusal.
[[nodiscard]] RowSelection select_rows(tables::Sheet& sheet, const Layout& layout,
                                       const ReadOptions& options);

}  // namespace circula::cli::bank
