// The family of record 10 ATTEST. It collects the kinds of attestation, which several modules define.
#pragma once

#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kAttestationFamily;

}  // namespace circula::ledger
