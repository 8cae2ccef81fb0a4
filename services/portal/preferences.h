// What an organisation keeps about itself: its choices for notices, and the names of its keys.
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

[[nodiscard]] std::vector<PortalRoute> preference_routes();

}  // namespace circula::cli::portal
