// The gates of personal, important and lowered data, since rules 3: guards that require attestations.
//
// Invariants
//  1. no gate applies to accepting a delivery, settling, terminating or releasing a hold, so none strands money;
//  2. a refusal names a filing but never quotes it, because the other signers may not be able to read it;
//  3. a gate's reads are bounded by the lists in protection.h.
#pragma once

#include "ledger/attestations/attestation.h"

namespace circula::ledger {

struct MissingAttestation {
  proto::AttestationKind kind;
  proto::AttestationScope scope;
  Error refusal;
};
using MissingAttestations = std::vector<MissingAttestation>;

// For certifying the target, or deriving from it.
[[nodiscard]] MissingAttestations missing_for_use(Execution& execution, const Target& target);
// REQUIRES: Target::provided().
[[nodiscard]] MissingAttestations missing_for_provision(Execution& execution, const Target& target);
// REQUIRES: Target::under() or, for a standalone licence, Target::provided().
[[nodiscard]] MissingAttestations missing_for_delivery(Execution& execution, const Target& target);
// For a new version, to which the product's standalone licences extend.
[[nodiscard]] MissingAttestations missing_for_version(Execution& execution, const Target& target);

}  // namespace circula::ledger
