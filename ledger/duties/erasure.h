// A licensee's duties to erase data after its licence, a recall or a withdrawal of consent, and the attestation that
// fulfils them. The rule and the task list share one function, so an erasure is accepted exactly when it is owed.
//
// Invariants
//  1. a filing keeps its duty's deadline, which therefore survives revocation and refiling;
//  2. a licensee owes one erasure for each asset's outstanding withdrawals, by the earliest one's deadline;
//  3. the erasure after a licence's end covers all its data, so it also fulfils the other two duties.
#pragma once

#include "ledger/attestations/attest.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kErasureFamily;
extern const AttestationRule kErasureRule;

}  // namespace circula::ledger
