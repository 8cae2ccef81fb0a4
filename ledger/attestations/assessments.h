// The kinds of attestation for accreditation, the Chief Data Officer, standards and asset assessment.
#pragma once

#include "ledger/attestations/attest.h"

namespace circula::ledger {

extern const AttestationRule kCredentialRule;
extern const AttestationRule kCdoRule;
extern const AttestationRule kConformityRule;
extern const AttestationRule kQualityRule;
extern const AttestationRule kComplianceRule;
extern const AttestationRule kValuationRule;

// The guard on listing a product version while compliance_required is on.
[[nodiscard]] std::optional<Veto> compliance_gate(Execution& execution, const Target& target);

}  // namespace circula::ledger
