// Record 29 PAYOUT, version 3: operations for money that an ordinary payout cannot reach.
//
// Invariant: redirecting a payout, or paying out another organisation's money, requires two organisations.
#pragma once

#include "ledger/money/payout_recovery.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kPayoutRecoveryFamily;

}  // namespace circula::ledger
