// Record 30 CLEARING: members move their own money between exchanges, and the exchanges settle the net amounts through
// their banks, in cycles. A deal always stays at its listing's exchange.
//
// Invariants (I35)
//  1. the positions of a currency sum to 0;
//  2. a cut replaces the positions of n exchanges with at most n - 1 payments;
//  3. a payment is paid once and received once, in full and in either order.
#pragma once

#include "ledger/clearing/clearing.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kClearingFamily;

inline constexpr std::uint16_t kRecordClearing = 30;
inline constexpr std::uint16_t kEffectParticipants = 3001;
inline constexpr std::uint16_t kEffectCycleCut = 3003;
inline constexpr std::uint16_t kEffectCyclePaid = 3004;
inline constexpr std::uint16_t kEffectCycleReceived = 3005;

inline constexpr int kClearingParticipantsMax = 64;  // per currency

}  // namespace circula::ledger
