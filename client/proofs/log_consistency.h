// Proves that one checkpoint extends another, from the tiles of a node's log. Every node serves tiles, and a proof
// costs at most two requests for each level of the tree.
#pragma once

#include "client/nodes/node_client.h"
#include "crypto/hash.h"

namespace circula::cli {

struct LogRoot {
  std::uint64_t size = 0;
  crypto::Digest root{};
};

// False if the logs differ. E_PROOF if the node's tiles are not those of `newer`. REQUIRES: older.size > 0.
[[nodiscard]] Result<bool> extends(NodeClient& client, const LogRoot& newer, const LogRoot& older);

}  // namespace circula::cli
