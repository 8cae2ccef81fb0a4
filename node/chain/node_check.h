// Whether a node could start with its configuration: `config check` shows it, and `node run` asks the same
// before it opens anything.
//
// Nothing is written, and no port stays taken. What only the stored chain knows is left to the start.
#pragma once

#include <string>
#include <vector>

#include "node/chain/config.h"

namespace circula::node {

struct NodeCheck {
  std::vector<ledger::Error> faults;  // each keeps the node from starting; what may pass by itself comes last
  std::vector<UserMessage> warnings;
};
[[nodiscard]] NodeCheck check_node(const ConfigReading& reading);

}  // namespace circula::node
