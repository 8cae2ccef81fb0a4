// Records 18 FUNDS_IN and 29 PAYOUT: money comes in at the settlement bank of an exchange and goes out of it
// again.
//
// The bank signs what it received and what it paid; the payee orders a payout with its finance keys. Whoever
// owes something from a refund or a guarantee takes nothing out (E_CLAWBACK). What rules 2 add to both
// records is in deposit.h and payout_request.h.
//
// Invariants: 1. a bank reference counts once an exchange (I08); 2. a payout is ordered, then paid or
// returned once, and since rules 3 a paid one can still be returned; 3. money paid out
// <= money paid in, for each exchange and currency.
#pragma once

#include "ledger/money/funds.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kFundsFamily;

inline constexpr std::uint16_t kEffectPayoutOrdered = 2901;
inline constexpr std::uint16_t kEffectPayoutEnded = 2902;

// The payee orders a payout. `reference` is a mark (unique/...) that the record takes, for an order that
// counts once: E_DUPLICATE; empty: none.
[[nodiscard]] Result<void> order_payout(Execution& execution, const proto::PayoutOrder& body,
                                        const SubjectKey& reference = {});

// Creates the record's pending payout, whose amount the caller has debited. Returns the new open items.
[[nodiscard]] std::map<std::string, int> open_payout(Execution& execution, const proto::PayoutOrder& order,
                                                     const std::string& bank);

}  // namespace circula::ledger
