// A running portal: its threads, its routes and its metrics.
#pragma once

#include "services/portal/site.h"

namespace circula::cli::portal {

// Runs until SIGINT, SIGTERM or SIGHUP. `model` is for NodeClient::for_service().
[[nodiscard]] Result<void> serve(Site& site, const NodeClient& model, Shell& shell);

}  // namespace circula::cli::portal
