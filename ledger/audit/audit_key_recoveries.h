// Observes every recovery of an institution's officer key: pending, cancelled or completed.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

inline constexpr std::string_view kKeyRecoveryPattern = "key_recovery";

[[nodiscard]] std::unique_ptr<AuditRule> make_key_recoveries_rule();

}  // namespace circula::ledger
