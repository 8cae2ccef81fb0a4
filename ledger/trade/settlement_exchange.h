// Record 23 SETTLE on the exchange: the money that was held for a milestone goes to the payees of its income,
// what is not settled of it back to the buyer, and the deal gets its trade certificate.
//
// The exchange settles. When it has not done so three working days after acceptance the seller may, under the
// same checks: an exchange that does not settle can be passed by. The seller of a purchase need not wait.
// Less than the milestone's amount takes the
// seller's signature beside the exchange's: what was accepted is the seller's money.
//
// Invariant: settled <= held = milestone; the lines sum to what is settled.
#pragma once

#include "ledger/trade/milestone.h"
#include "ledger/trade/settlement.h"

namespace circula::ledger {

// REQUIRES: the contract that the body names exists and is one of the exchange.
[[nodiscard]] Result<void> settle_on_exchange(Execution& execution, const proto::Settle& body);

// Runs the guards on the product and on the buyer's money.
[[nodiscard]] Result<void> permit_settlement(Execution& execution, const LiveContract& contract,
                                             const std::string& field);

// The time from which the seller can settle without the exchange.
[[nodiscard]] std::int64_t settlement_deadline(const Execution& execution, std::int64_t accepted_at_s);

}  // namespace circula::ledger
