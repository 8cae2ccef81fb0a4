// The family of security governance, since rules 3: the guards and tasks of the gates (gates.h), and export totals.
#pragma once

#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kSecurityFamily;

}  // namespace circula::ledger
