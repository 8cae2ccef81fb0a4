// Tells members of losses: a restart of the chain, a restore of the portal, and what the exchange's hosting connector
// has lost or withdrawn.
//
// Thread rule: the watcher's.
#pragma once

#include "services/portal/site.h"

namespace circula::cli::portal {

[[nodiscard]] Result<void> announce_restart(Site& site, Nodes& nodes);
[[nodiscard]] Result<void> announce_restore(Site& site);
// An unreachable connector is no error: it has alerts of its own.
[[nodiscard]] Result<void> announce_missing_files(Site& site, Nodes& nodes);

}  // namespace circula::cli::portal
