// The particulars that a buyer wants on its invoices. Only the buyer, its sellers and the operator read them.
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

[[nodiscard]] std::vector<PortalRoute> invoice_routes();

}  // namespace circula::cli::portal
