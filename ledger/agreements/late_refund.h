// A close is final. A guarantor could therefore avoid a top-up with a sham sale that is refunded after the close
// (docs/reference/records/agreements.md, "Refunds after a close").
#pragma once

#include "ledger/agreements/event.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

// Requires a regulator (E_POLICY) if the refund leaves a beneficiary with less than its guarantee for a closed period.
// REQUIRES: the event exists.
[[nodiscard]] Result<void> require_late_refund_approval(Execution& execution, const proto::Refund& body,
                                                        const std::string& field);

}  // namespace circula::ledger
