// A client of a node's operator listener, with the token from that node's data directory (node/api/operator_token.h).
#pragma once

#include "cli/shell/shell.h"
#include "client/nodes/node_client.h"
#include "node/chain/config.h"

namespace circula::cli {

// For the listener in this configuration.
[[nodiscard]] Result<NodeClient> operator_client(Shell& shell, const node::NodeConfig& config);

// For the node of --config, or else the listener of --url or the home. Without --config, a token is sent only if one of
// the home's nodes is configured with that address.
[[nodiscard]] Result<NodeClient> operator_client(Shell& shell, const Arguments& arguments);

}  // namespace circula::cli
