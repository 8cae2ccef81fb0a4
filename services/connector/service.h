// A running connector: its threads, its HTTP server, its readiness and its metrics.
#pragma once

#include "services/connector/site.h"

namespace circula::cli::connector {

// Runs until SIGINT, SIGTERM or SIGHUP. Prints "ready http=<url> operator=<url>" once it listens.
[[nodiscard]] Result<void> serve(Site& site, Terminal& terminal);

}  // namespace circula::cli::connector
