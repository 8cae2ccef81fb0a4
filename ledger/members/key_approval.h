// The approvals that the author of a KEY record needs in order to change who controls another organisation.
#pragma once

#include <string>

#include "ledger/members/identity.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

// Requires an officer of a second institution and, if the target is an institution, officers of two thirds of the
// voters: E_QUORUM. A dry run names a sufficient set of signers. REQUIRES: Feature::kApprovedKeyRecovery.
[[nodiscard]] Result<void> require_key_approvals(Execution& execution, const std::string& oid,
                                                 const proto::OrgState& target);

}  // namespace circula::ledger
