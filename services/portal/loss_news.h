// Tells members of losses: a restart of the chain, and files that the exchange's hosting connector lacks.
//
// Thread rule: the watcher's.
#pragma once

#include "services/portal/site.h"

namespace circula::cli::portal {

[[nodiscard]] Result<void> announce_restart(Site& site, Nodes& nodes);
// An unreachable connector is no error: it has alerts of its own.
[[nodiscard]] Result<void> announce_missing_files(Site& site);

}  // namespace circula::cli::portal
