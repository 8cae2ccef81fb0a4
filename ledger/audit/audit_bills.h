// I43: each bill of a count follows from the tariff and both final counts, and each settlement equals its bill.
//
// Counts come from record bodies. Tariffs and the fixed fields of deals come from the re-executed state.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

[[nodiscard]] std::unique_ptr<AuditRule> make_bills_rule();

}  // namespace circula::ledger
