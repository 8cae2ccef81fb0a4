// I44: no money of a milestone moves during a dispute's stay, and each outcome is executed exactly once.
//
// Holds and revenue events can predate the rule's memory, so they come from the re-executed state. An outcome that
// moves nothing is not compared with subjects that change later in its block.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

[[nodiscard]] std::unique_ptr<AuditRule> make_disputes_rule();

}  // namespace circula::ledger
