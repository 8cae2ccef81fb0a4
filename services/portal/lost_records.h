// What the operator must settle after a loss: members' receipts for records that the ledger no longer has, and members
// whom the portal no longer knows (docs/reference/portal.md, "Restores").
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

[[nodiscard]] std::vector<PortalRoute> lost_record_routes();

}  // namespace circula::cli::portal
