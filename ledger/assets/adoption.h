// Safeguards for CERTIFY `adopt`. An adoption has no notice period and its national number is unverified, so it requires
// the consent of its parties, and data that no other title claims.
#pragma once

#include "ledger/assets/registered.h"
#include "ledger/assets/title.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

// E_DUP_CONTENT, E_POLICY. Always succeeds without Feature::kStrictAdoption.
[[nodiscard]] Result<void> check_adoption(Execution& execution, const proto::TitleAdoption& body);

// For an application that was refused on an objection, and thus leaves its digest's title list.
void prevent_adoption(Execution& execution, const Registered& refused);

}  // namespace circula::ledger
