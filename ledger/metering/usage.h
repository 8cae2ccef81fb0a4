// Record 21 USAGE: both sides of a metered contract count a month's units, and their final counts set the bill.
//
// The counts replace DELIVERY and ACCEPTANCE: the seller's first count starts the delivery, its final count completes
// it, and the buyer's final count accepts it.
//
// Invariants (I43): 1. a final count never changes; 2. a count's bill is the tariff's price, capped at the hold.
//
// Counts are running totals, so gateways need no exactly-once delivery.
#pragma once

#include "ledger/metering/usage.pb.h"
#include "ledger/state/registry.h"
#include "ledger/trade/bill.h"

namespace circula::ledger {

extern const Family kUsageFamily;

inline constexpr std::uint16_t kRecordUsage = 21;
inline constexpr std::uint16_t kEffectMonthCounted = 2103;

}  // namespace circula::ledger
