// An exchange's ability to pay: its cash (see position.h), its overdue debts and its guests' uncleared money.
#pragma once

#include "ledger/money/position.h"

namespace circula::ledger {

// Whether the exchange has ever joined clearing. Reads nothing before rules 3.
[[nodiscard]] bool has_position(Execution& execution, const Venue& venue);
[[nodiscard]] std::int64_t stored_balance(Execution& execution, AccountKind kind, const std::string& oid,
                                          const Venue& venue);
[[nodiscard]] std::int64_t exchange_cash(Execution& execution, const Venue& venue);

// E_LIMIT if the exchange has an overdue payable.
[[nodiscard]] Result<void> check_not_late(Execution& execution, const Venue& venue, const std::string& field);

// Exists if the guest has moved money to the exchange since the latest cut.
[[nodiscard]] SubjectKey moved_in_key(Execution& execution, const std::string& guest, const Venue& venue);

// If the unwritten postings take more than the exchange's cash, the bank pays the difference into its own account.
void advance_missing_cash(Execution& execution, Postings& postings, const std::string& bank,
                          const SubjectKey& counter);

}  // namespace circula::ledger
