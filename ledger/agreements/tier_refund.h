// A refund does not reopen tiers. A seller could therefore use up a payee's best rate with a sham sale, and then reverse
// it (docs/reference/records/agreements.md, "Refunds of tiered sales").
#pragma once

#include "ledger/state/execution.h"

namespace circula::ledger {

// Requires the payees who lose by the tiers that the sale has used up, or a regulator (E_POLICY).
// REQUIRES: the event exists at an exchange, and the caller requires the signatures of its seller and exchange.
[[nodiscard]] Result<void> require_tier_refund_approval(Execution& execution, const ShortId& event,
                                                        const std::string& field);

}  // namespace circula::ledger
