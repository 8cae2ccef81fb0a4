// I42: a record's signatures meet the approval policies in force, and an agent stays within its mandate.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

[[nodiscard]] std::unique_ptr<AuditRule> make_controls_rule();

}  // namespace circula::ledger
