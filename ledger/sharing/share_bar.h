// A regulator that refuses, suspends or ends a request also bars new grants of that entry to that receiver. Otherwise
// the departments could repeat the request.
#pragma once

#include <set>

#include "ledger/sharing/share.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

[[nodiscard]] bool is_share_barred(Execution& execution, const proto::ShareState& share);

// Does nothing if the author is one of the two departments. Returns whether a bar was added, or E_SCOPE if a
// superior has lifted the author's earlier bar with a grant.
[[nodiscard]] Result<bool> bar_share(Execution& execution, const proto::ShareState& share);

// The regulators whose bars also apply to this existing grant: all but the subordinates of its grantor.
[[nodiscard]] std::set<std::string> bars_on_grant(Execution& execution, const proto::ShareState& share);
// Requires their signatures; if the author is a regulator, only those of its superiors: E_POLICY.
[[nodiscard]] Result<void> require_barring_regulators(Execution& execution, const proto::ShareState& share);

// Lifts the bars that the author can overrule.
void lift_share_bars(Execution& execution, const proto::ShareState& share);
// Lifts all bars, and requires the signatures for that: E_POLICY.
[[nodiscard]] Result<void> lift_all_share_bars(Execution& execution, const proto::ShareState& share);

}  // namespace circula::ledger
