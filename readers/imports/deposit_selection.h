// Selects the booked credits of a bank's list of transfers (docs/reference/tables.md#deposits).
#pragma once

#include <array>

#include "readers/tables/layout.h"

namespace circula::cli::importing {

// The columns that decide whether a row is a deposit. They are not imported, but --column accepts their names.
inline constexpr std::array<std::string_view, 4> kBookingRoles{"status", "direction", "debit", "reversal"};

struct Transfer {
  const tables::Row* row = nullptr;
  std::int64_t amount = 0;  // 0 if the cell is empty or invalid
  std::int64_t debit = 0;
  std::string currency;
  std::string payout = {}, flow = {};  // the planner's kPayoutCell and kFlowCell, set by select_deposits()
};

class DepositGroups;

// Skips the totals, balances and notes.
void skip_non_transfers(tables::Sheet& sheet, const tables::Layout& layout);

// Records the other transfers in `sheet.reading`, and returns the doubtful ones by row number. `layout` has every column
// that is read, including "reference" and "member".
[[nodiscard]] std::map<std::size_t, tables::Refusal> select_deposits(tables::Sheet& sheet,
                                                                     const tables::Layout& layout,
                                                                     std::vector<Transfer>& transfers,
                                                                     const tables::Options& options,
                                                                     const DepositGroups& groups);

}  // namespace circula::cli::importing
