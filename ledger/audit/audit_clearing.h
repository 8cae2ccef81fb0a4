// I35: positions follow from the signed moves and sum to 0, no move exceeds a limit, each cycle nets the positions by the
// rule, and each payment is paid once and received once. I06 ties the positions to the accounts.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

[[nodiscard]] std::unique_ptr<AuditRule> make_clearing_rule();

}  // namespace circula::ledger
