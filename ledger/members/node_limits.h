// Limits on nodes. An exchange adds its own learners without approval, and could otherwise fill the configuration or
// exhaust the node ids. Only growth is checked, so a configuration from older rules can always shrink.
#pragma once

#include "ledger/state/registry.h"

namespace circula::ledger {

// E_LIMIT. Both functions do nothing without Feature::kNodeLimits.
[[nodiscard]] Result<void> check_node_limits(Execution& execution, const proto::Configuration& now,
                                             const proto::Configuration& next);
// Charges each new learner to its operator's quota. REQUIRES: check_node_limits().
void charge_new_learners(Execution& execution, const proto::Configuration& now,
                         const proto::Configuration& next);

}  // namespace circula::ledger
