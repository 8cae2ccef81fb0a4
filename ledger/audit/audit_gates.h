// I41: every record had the attestations that its gates require. Also runs the check of exports (I25).
//
// The rule saves no memory until the chain has rules 3. An audit that resumes from an earlier point therefore treats
// the titles and organisations before that point as ordinary and domestic.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

[[nodiscard]] std::unique_ptr<AuditRule> make_gates_rule();

}  // namespace circula::ledger
