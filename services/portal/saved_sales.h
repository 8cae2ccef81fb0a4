// The unsigned parts of sellers' applications, so that any of a seller's devices can continue (docs/reference/portal.md,
// "Saved sales"). The portal does not interpret them. It follows each title, and tells the seller when it can continue.
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

// Brings the tasks of the saved sales up to date with these changes of the ledger. It can be repeated.
[[nodiscard]] Result<void> review_saved_sales(Site& site, Nodes& nodes, api::Changes page);
void forget_old_sales(Sql& sql);

[[nodiscard]] std::vector<PortalRoute> saved_sale_routes();

}  // namespace circula::cli::portal
