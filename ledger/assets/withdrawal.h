// Withdrawals of consent to the use of a personal asset, since rules 3. Each has its own subject and deadline, so that a
// later withdrawal cannot postpone an earlier one's erasure.
#pragma once

#include "ledger/assets/withdrawal.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kWithdrawalFamily;

inline constexpr std::uint16_t kEffectConsentWithdrawn = 3309;

// Starts the erasure period of the asset's licensees. At most once per record and asset.
void record_withdrawal(Execution& execution, const ShortId& asset);

[[nodiscard]] std::uint64_t count_withdrawals(Execution& execution, const ShortId& asset);
// The earliest withdrawal at or after `time_s`. Reads O(log n) subjects.
[[nodiscard]] std::optional<proto::WithdrawalState> first_withdrawal_since(Execution& execution,
                                                                           const ShortId& asset,
                                                                           std::int64_t time_s);

}  // namespace circula::ledger
