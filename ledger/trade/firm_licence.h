// Since rules 4, a licensor cannot end a sole or exclusive licence alone: not by revoking it or its parent, and not by
// deregistering or retiring the title (I47).
//
// The forum is fixed at the grant, so that the licensor cannot look for a willing arbitrator.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ledger/assets/registered.h"
#include "ledger/state/registry.h"
#include "ledger/trade/lending.pb.h"

namespace circula::ledger {

extern const Family kFirmLicenceFamily;

// The protected licences of a title, including sublicences and those that have yet to start.
[[nodiscard]] std::map<ShortId, proto::GrantState> firm_licences(Execution& execution, const ShortId& title);

// Sets the forum of a new sole or exclusive licence, if an independent arbitrator has signed it. E_REF for a second one.
[[nodiscard]] Result<void> appoint_licence_forum(Execution& execution, proto::GrantState& grant);

// For the revocation of `revoked`, which ends the licences with these ids: E_POLICY.
[[nodiscard]] Result<void> require_exclusive_licensees(Execution& execution, const Registered& title,
                                                       const proto::GrantState& revoked,
                                                       const std::vector<std::string>& ended);

}  // namespace circula::ledger
