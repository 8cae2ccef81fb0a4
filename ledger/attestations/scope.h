// Validation of an attestation's scope.
#pragma once

#include "ledger/attestations/attest.h"

namespace circula::ledger {

// Checks that the kind accepts these fields, that they are well formed, and that the title, version and organisations
// exist. Reads only public subjects.
[[nodiscard]] Result<void> check_attestation_scope(Execution& execution, const AttestationRule& rule,
                                                   const proto::AttestationScope& scope);

}  // namespace circula::ledger
