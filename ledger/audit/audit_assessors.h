// I27: credentials come from regulators, and an assessor is accredited and independent when it attests.
//
// Credentials are rebuilt from effects. Organisations and holders can predate the rule's memory, so they come from the
// re-executed state; one that changes later in the attestation's block is skipped.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

[[nodiscard]] std::unique_ptr<AuditRule> make_assessors_rule();

}  // namespace circula::ledger
