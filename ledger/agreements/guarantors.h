// The duties of organisations that guarantee an income at an exchange (docs/reference/records/agreements.md,
// "Guarantors"). These functions do nothing without Feature::kGuarantorSafeguards.
//
// Invariant: a version is an open item of its guarantors until it is over, unpinned and closed.
#pragma once

#include <map>

#include "ledger/agreements/agreement_lookup.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

// Each guarantor gives finance approval for the sum of its guarantees: E_POLICY.
[[nodiscard]] Result<void> require_guarantors(Execution& execution, const RevenueAgreement& terms);

// When a version releases its parties: restores the guarantors' open items if some of its days are not closed.
void retain_guarantors(Execution& execution, const RevenueAgreement& terms,
                       std::map<std::string, int>& open_items);

// Whether the organisation's exit waits for the close of one of these days.
[[nodiscard]] bool awaits_close(Execution& execution, const ShortId& agreement, const Period& days,
                                const std::string& oid);

// Releases the guarantors of the versions that this close completes. `closed` is the agreement after the close.
void release_guarantors(Execution& execution, const ShortId& agreement, const proto::AgreementState& closed,
                        const Period& days, std::map<std::string, int>& open_items);

}  // namespace circula::ledger
