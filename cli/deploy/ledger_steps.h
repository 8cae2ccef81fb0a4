// Compares a deployment with its chain. Keys, institutions and nodes that were added after the founding need a record,
// which only officers can sign.
#pragma once

#include "cli/deploy/inventory.h"
#include "client/nodes/node_client.h"

namespace circula::cli::deploy {

struct LedgerStep {
  UserMessage cause;
  std::vector<std::string> command;  // the words after `circula`; empty if there is only to wait
};

// Whether there can be any step. If not, the chain need not run.
[[nodiscard]] bool differs_from_genesis(const Deployment& deployment);
// In the order in which to take them.
[[nodiscard]] Result<std::vector<LedgerStep>> ledger_steps(Shell& shell, const Deployment& deployment);

// Of a node that is in touch with a quorum.
[[nodiscard]] Result<NodeClient> current_node(Shell& shell, const Deployment& deployment);

}  // namespace circula::cli::deploy
