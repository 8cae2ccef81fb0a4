// Record 22 ACCEPTANCE: the buyer judges a delivery. Who says nothing within the contract's acceptance days
// has accepted: deemed acceptance is due work, and rules count it from its time on.
//
// After a rejection the seller may deliver again within the contract's cure days; after them either side may
// terminate (contract_change.cpp).
#pragma once

#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kAcceptanceFamily;
extern const Family kLateAcceptanceFamily;  // since rules 4

inline constexpr std::uint16_t kEffectMilestoneAccepted = 2201;

}  // namespace circula::ledger
