// I30: a seizure follows a standing freeze, has its three signatures and moves exactly the property that it states.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

[[nodiscard]] std::unique_ptr<AuditRule> make_seizures_rule();

}  // namespace circula::ledger
