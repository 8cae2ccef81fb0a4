// I49: every standing offer is signed by holders of a majority of right O and by the exchange, and every purchase has
// the terms of the current offer and the listing's price.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

[[nodiscard]] std::unique_ptr<AuditRule> make_offers_rule();

}  // namespace circula::ledger
