// Restarts the chain of an exchange that has lost all its nodes and runs the only ones (ledger/format/recovery.h).
#pragma once

#include "cli/deploy/inventory.h"

namespace circula::cli::deploy {

// Restores `backup` into the directory of `survivor`, whose node then continues alone. Two of the home's officer keys
// sign the recovery, which the home accepts.
// Crash: nothing names the restored data until it is complete, so the command can be repeated.
[[nodiscard]] Result<void> restart_from_backup(Shell& shell, Deployment& deployment, const Host& survivor,
                                               const std::string& backup);

}  // namespace circula::cli::deploy
