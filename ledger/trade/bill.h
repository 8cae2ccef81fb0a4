// A bill is the final price of a milestone, set by usage counts or by the outcome of a dispute. SETTLE posts exactly
// that amount and returns the rest of the hold.
//
// Invariants: 1. a bill is at most its milestone's amount; 2. it does not change after the milestone has ended.
#pragma once

#include "ledger/money/posting.h"
#include "ledger/trade/bill.pb.h"
#include "ledger/trade/milestone.h"

namespace circula::ledger {

extern const Family kBillFamily;

inline constexpr std::uint16_t kEffectUsageCounted = 2101;
inline constexpr std::uint16_t kEffectBilled = 2102;

// Reads nothing under rules without bills.
[[nodiscard]] std::optional<proto::BillState> bill_of(Execution& execution, const ShortId& contract,
                                                      std::uint32_t n);

// Writes the bill, adding the currency and any earlier count, and pins the hold. A bill of 0 instead closes the
// milestone and returns the hold to the buyer. Runs no guard.
//
// The caller sets the milestone's status first, and calls write_contract() and adjust_open_items() afterwards.
// REQUIRES: milestone `n` has a live hold of at least the amount, which this entry has not changed.
[[nodiscard]] Result<void> write_bill(Execution& execution, LiveContract& contract, std::uint32_t n,
                                      proto::BillState bill, OpenItems& open_items);

[[nodiscard]] proto::BillState counted_bill(const proto::UsageState& counts,
                                            const proto::MeterReading& reading, proto::BillBasis basis);
// Makes the seller's count final, and starts the buyer's period to contest it. Stores nothing.
void end_counting(const Execution& execution, const LiveContract& contract, proto::MilestoneState& milestone,
                  proto::UsageState& counts);
// For a termination: ends and bills a started month at the seller's last count. The caller writes the postings and the
// contract.
void bill_running_month(Execution& execution, LiveContract& contract, std::uint32_t n, Postings& postings);

}  // namespace circula::ledger
