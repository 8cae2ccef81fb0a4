// REG_ORDER seize: a regulator moves frozen shares or money to a custodian, without the owner's signature.
//
// Invariant (I30): the freeze is in force and names the property; the regulator's officer and CDO and the custodian
// have signed; exactly the stated property moves.
#pragma once

#include "ledger/duties/recall.h"

namespace circula::ledger {

[[nodiscard]] Result<void> apply_seizure(Execution& execution, const proto::RegSeize& body);

}  // namespace circula::ledger
