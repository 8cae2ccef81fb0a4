// Record 12 LICENCE, since rules 2: holders of right O lend a title without a sale, and a licensee passes it on if its
// licence says so.
//
// title/<id> lists the licences that run (lent_rights.h), so that an exclusive one keeps others out, and so that what is made of
// licensed data is known to its maker's agreements.
//
// Invariants: 1. a licence lies within the one above it, in each of its terms (I21); 2. of two that overlap none is exclusive
// (I23); 3. when one ends before its time, all that was passed on from it ends with it.
#pragma once

#include "ledger/assets/registered.h"
#include "ledger/assets/title.pb.h"
#include "ledger/state/registry.h"
#include "ledger/trade/lending.pb.h"

namespace circula::ledger {

extern const Family kLendingFamily;

// Creates grant/<the record's id>, with all checks of LICENCE except the guards of Action::kLendDirect.
[[nodiscard]] Result<void> grant_standalone_licence(Execution& execution, const proto::LicenceGrant& body);
// Whether the licence has neither expired nor been revoked.
[[nodiscard]] bool is_grant_running(Execution& execution, const std::string& licence);
// Also ends its sublicences. Checks no signature. REQUIRES: is_grant_running().
// Returns the ids of the licences that ended.
std::vector<std::string> revoke_standalone_licence(Execution& execution, const Registered& subject,
                                                   const std::string& licence, const std::string& reason);

}  // namespace circula::ledger
