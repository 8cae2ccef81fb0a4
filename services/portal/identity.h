// The routes that need no token: who runs the portal, and the signing app.
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

// Reads the logo. E_CONFIG, E_FILE.
[[nodiscard]] Result<std::vector<node::Route>> identity_routes(Site& site, const std::string& policy_path);

}  // namespace circula::cli::portal
