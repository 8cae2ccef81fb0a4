// The routes below /v1/site (docs/reference/portal.md, "Site routes").
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

[[nodiscard]] std::vector<PortalRoute> account_routes();

}  // namespace circula::cli::portal
