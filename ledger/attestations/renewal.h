// The renewal period at the end of an attestation, and the task that announces it.
#pragma once

#include "ledger/attestations/attestation.h"
#include "ledger/state/task.h"

namespace circula::ledger {

inline constexpr std::int64_t kAttestationRenewalSeconds = 30 * kSecondsPerDay;

void attestation_tasks(TaskList& list);

}  // namespace circula::ledger
