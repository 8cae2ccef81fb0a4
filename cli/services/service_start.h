// Gathers what a service needs from the command line, before it starts.
#pragma once

#include "cli/shell/shell.h"
#include "services/common/config.h"
#include "services/common/service_context.h"

namespace circula::cli::service {

// Checks the home, and opens its system key before any thread needs it. On a rehearsal chain, a missing key is created as
// `key_name`.
[[nodiscard]] Result<Launch> prepare(Shell& shell, const Home& home, const Config& config,
                                     const std::string& key_name);

}  // namespace circula::cli::service
