// I34: every product of an operation's resource belongs to that operation; no purchase order exceeds its price cap, or
// charges for a public purpose; and each year's income and revenue cap follow from its settlements, refunds and costs.
//
// A year that changes several times in one block is checked at its last change.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

[[nodiscard]] std::unique_ptr<AuditRule> make_operations_rule();

}  // namespace circula::ledger
