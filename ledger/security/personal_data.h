// Attestations of an asset's lawful basis, and of a product version's de-identification.
#pragma once

#include "ledger/attestations/attest.h"

namespace circula::ledger {

extern const AttestationRule kBasisRule;
extern const AttestationRule kDeidentificationRule;

// E_LIMIT above 10 billion.
[[nodiscard]] Result<void> check_persons(std::uint64_t persons, const std::string& field);

}  // namespace circula::ledger
