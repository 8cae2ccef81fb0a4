// The approvals that the author of a KEY record needs in order to change who controls another organisation.
//
// Voters sign a recovery itself, because its delay already provides a proposal's veto window.
#pragma once

#include <string>

#include "ledger/members/identity.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

// Requires an officer of a second institution and, if the target is an institution, officers of two thirds of the
// voters: E_QUORUM. A dry run names a sufficient set of signers. REQUIRES: Feature::kApprovedKeyRecovery.
[[nodiscard]] Result<void> require_key_approvals(Execution& execution, const std::string& oid,
                                                 const proto::OrgState& target);

// An organisation without an officer key cannot oppose a recovery, which gives control of its property in every region.
// Revoking that key therefore requires a national regulator, or officers of two thirds of the voters: E_QUORUM.
[[nodiscard]] Result<void> require_last_key_approval(Execution& execution);

}  // namespace circula::ledger
