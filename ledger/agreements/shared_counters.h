// All sales under an agreement share its counters, so a sham sale can use up a payee's best tier or its cap. That costs the
// seller nothing if the sale is refunded, or is made under a version that omits the payee. Since rules 3, both require the
// payee's consent (docs/reference/records/agreements.md, "Shared counters").
#pragma once

#include <set>
#include <string>

#include "ledger/agreements/event.pb.h"
#include "ledger/revenue/revenue_agreement.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

// The payees who must sign `next`, because it shares a counter with a version that contracts can still use.
// E_DUP_ID if that affects a royalty, whose recipient cannot sign.
[[nodiscard]] Result<std::set<std::string>> payees_of_shared_counters(Execution& execution,
                                                                      const RevenueAgreement& next,
                                                                      std::uint32_t versions_over);

// A refund does not require the payees of a version that is signed but not yet registered, so the record binds each counter
// whose tiers, total or affected payees it changes. Ordinary sales do not invalidate a draft that keeps them.
void bind_shared_counters(Execution& execution, const RevenueAgreement& previous,
                          const RevenueAgreement& next);

// Requires the payees who can lose more than their part of the refund, or a regulator (E_POLICY).
// REQUIRES: the event exists at an exchange, and the caller requires the signatures of its seller and exchange.
[[nodiscard]] Result<void> require_exposed_payees(Execution& execution, const proto::Refund& body,
                                                  const std::string& field);

}  // namespace circula::ledger
