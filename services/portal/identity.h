// The routes that need no token: who runs the portal, and the signing app.
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

// The image as a data URL. E_CONFIG, E_FILE.
[[nodiscard]] Result<std::string> logo_url(const std::string& path);
// Reads the logo. E_CONFIG, E_FILE.
[[nodiscard]] Result<std::vector<node::Route>> identity_routes(Site& site, const std::string& policy_path);

}  // namespace circula::cli::portal
