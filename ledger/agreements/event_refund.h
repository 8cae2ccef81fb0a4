// Record 24 REFUND, off the exchange: both sides of a contract report that some of a revenue event was given
// back. Every line of the event gives back its proportion of what is left of it; each payee's income shows it
// as a negative line at the time of this record.
//
// Invariants (I15): 1. refunds of an event never exceed what was settled, nor those of a line its amount;
// 2. when all is refunded every line is at zero.
#pragma once

#include "ledger/agreements/event.pb.h"
#include "ledger/money/posting.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kRefundFamily;

inline constexpr std::uint16_t kEffectEventRefunded = 2401;

// The treatment of amounts that the payees cannot return at once.
struct RefundShortfall {
  Postings::Fund fund = Postings::Fund::kAdvances;
  int claims_max = kClaimsMax;
};

// Refunds without checking signatures or guards, and adjusts the open items. REQUIRES: the event exists.
[[nodiscard]] Result<void> execute_refund(Execution& execution, const proto::Refund& body,
                                          RefundShortfall shortfall = {});

}  // namespace circula::ledger
