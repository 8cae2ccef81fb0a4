// I33: a government entry is published as submitted, after a review. A grant follows a request for a published entry,
// lies within that request, and is between two departments. Sharing moves no money.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

[[nodiscard]] std::unique_ptr<AuditRule> make_sharing_rule();

}  // namespace circula::ledger
