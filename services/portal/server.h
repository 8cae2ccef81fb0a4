// A running portal: its threads, its routes and its metrics.
#pragma once

#include "services/common/service_context.h"
#include "services/portal/config.h"

namespace circula::cli::portal {

// Runs until SIGINT, SIGTERM or SIGHUP. `config` has every default filled in.
[[nodiscard]] Result<void> serve(const Config& config, const service::Launch& launch);

}  // namespace circula::cli::portal
