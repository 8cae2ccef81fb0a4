// A record that an agent signs for its principal, under a mandate (mandate.h).
//
// Invariant: the deal is checked against the mandate before the record's own rule runs. That rule's errors therefore
// reveal nothing to the agent about deals outside its mandate.
#pragma once

#include "ledger/controls/mandate.pb.h"
#include "ledger/format/envelope.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

struct Agency {
  proto::DealAgent party;
  ShortId deal{};
  proto::MandateUsed use;
};

// Checks the record against its mandate (E_DELEGATION). From then on, the author's key counts as the principal's.
[[nodiscard]] Result<Agency> begin_agency(Execution& execution, const proto::Record& record);
// REQUIRES: the record's rule has succeeded.
void charge_mandate(Execution& execution, const Agency& agency);

}  // namespace circula::ledger
