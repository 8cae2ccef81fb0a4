// A regulator that refuses, suspends or ends a request also bars new grants of that entry to that receiver. Otherwise
// the departments could repeat the request.
#pragma once

#include "ledger/sharing/share.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

[[nodiscard]] bool is_share_barred(Execution& execution, const proto::ShareState& share);

// Does nothing if the author is one of the two departments.
void bar_share(Execution& execution, const proto::ShareState& share);

// Lifts the bars that the author can overrule.
void lift_share_bars(Execution& execution, const proto::ShareState& share);
// Lifts all bars, and requires the signatures for that: E_POLICY.
[[nodiscard]] Result<void> lift_all_share_bars(Execution& execution, const proto::ShareState& share);

}  // namespace circula::ledger
