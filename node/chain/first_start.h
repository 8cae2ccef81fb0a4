// A voter records its first start on each chain beside its keys. Empty stores look like those of a new node, and a voter
// that took them for new would sign a second history from the genesis.
//
// Crash: the record is written after the stores exist, and before the node signs anything. Any thread.
#pragma once

#include "ledger/format/genesis.h"
#include "node/chain/config.h"

namespace circula::node {

// Does nothing if the record exists.
[[nodiscard]] ledger::Result<void> record_first_start(const NodeConfig& config,
                                                      const ledger::Genesis& genesis);

// E_STORAGE_CORRUPT if the record exists, but neither chain/ nor meta/ does. Creates nothing, so a restore can follow.
[[nodiscard]] ledger::Result<void> check_stores_remain(const NodeConfig& config,
                                                       const ledger::Genesis& genesis);

}  // namespace circula::node
