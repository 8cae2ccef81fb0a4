// Filings for providing data to a recipient abroad, and each exporter's yearly totals.
//
// Invariants
//  1. a total never decreases, and includes replaced and revoked filings;
//  2. a filing's route is at least the one that the totals require, with that filing included (I25).
#pragma once

#include "ledger/attestations/attest.h"
#include "ledger/security/exports.pb.h"

namespace circula::ledger {

inline constexpr std::uint16_t kEffectExportCounted = 1003;

extern const AttestationRule kExportRule;

// Whether the organisation is outside mainland China, according to its code or its current region.
[[nodiscard]] bool is_abroad(Execution& execution, const std::string& oid);

}  // namespace circula::ledger
