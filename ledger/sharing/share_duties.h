// The duties and tasks of government sharing, and the receiver's reports that fulfil two of them.
#pragma once

#include "ledger/attestations/attest.h"
#include "ledger/sharing/share.pb.h"
#include "ledger/state/task.h"

namespace circula::ledger {

// To answer, to provide and to correct. The end of a request cancels those that are not due yet, and closes overdue
// ones as late.
[[nodiscard]] std::vector<Duty> provider_duties(const proto::ShareState& share, Seconds now_s);

void sharing_tasks(TaskList& list);

extern const AttestationRule kUseRule;
// Checks and completes an erasure report whose scope is a sharing request.
[[nodiscard]] Result<void> file_share_erasure(Execution& execution, proto::AttestationState& report);

}  // namespace circula::ledger
