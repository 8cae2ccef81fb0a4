// While `risk_required` is on, each holder of right H to important data owes a risk assessment for every calendar year.
// The duty appears on each such title, and one filing fulfils it for all of them.
#pragma once

#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kYearlyRiskFamily;

}  // namespace circula::ledger
