// I31: lists the duties that are overdue at the last block. They are observations, because a late member does not make
// the ledger wrong.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

[[nodiscard]] std::unique_ptr<AuditRule> make_overdue_duties_rule();

}  // namespace circula::ledger
