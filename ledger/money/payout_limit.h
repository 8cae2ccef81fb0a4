// How many finance keys a payout takes: one, and two above the parameter two_finance_above_minor. Since
// rules 2 the orders of a payee in one currency count together for a day, at all exchanges; otherwise who
// has one key could take out everything in parts.
//
// Sums are kept by the hour, so that a subject has at most 25 of them: an order counts for 24 to 25 hours.
#pragma once

#include "ledger/money/funds.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

// The sum of the orders that still count. REQUIRES: rules 2 or later.
[[nodiscard]] std::int64_t payouts_of_a_day(Execution& execution, const std::string& payee,
                                            const std::string& currency);

// E_POLICY; it says what was ordered before.
[[nodiscard]] Result<void> require_finance_for_order(Execution& execution, const proto::PayoutOrder& order);

// REQUIRES: rules 2 or later.
void count_order(Execution& execution, const proto::PayoutOrder& order);

}  // namespace circula::ledger
