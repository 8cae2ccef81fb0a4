// Creates the keys, genesis and invites that a description needs and the inventory lacks.
//
// Crash: keys are created before the inventory names them, and are used again by the next run.
#pragma once

#include "cli/deploy/inventory.h"

namespace circula::cli::deploy {

// The hosts in `lost`, by their keys, get new nodes.
[[nodiscard]] Result<void> provision(Shell& shell, Deployment& deployment, const std::set<std::string>& lost);

// For a home that uses the deployment's nodes, and has the chain's policy.txt and genesis.json.
[[nodiscard]] Settings home_settings(const Deployment& deployment);

}  // namespace circula::cli::deploy
