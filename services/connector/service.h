// A running connector: its threads, its HTTP server, its readiness and its metrics.
#pragma once

#include "services/common/service_context.h"
#include "services/connector/config.h"

namespace circula::cli::connector {

// Runs until SIGINT, SIGTERM or SIGHUP.
[[nodiscard]] Result<void> serve(Config config, const service::Launch& launch);

}  // namespace circula::cli::connector
