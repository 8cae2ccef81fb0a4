// The safeguards of rules 4 that effects can show: I20, I27, I39 and I46 to I48.
#pragma once

#include <memory>

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

[[nodiscard]] std::unique_ptr<AuditRule> make_safeguards_rule();

}  // namespace circula::ledger
