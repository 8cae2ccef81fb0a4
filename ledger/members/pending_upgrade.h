// The subject config/upgrade: the latest upgrade of the rules that the members decided, with
// Feature::kExpiringUpgrades. It is separate from config/voters/next, so that nodes can change in the meantime.
// Activation and expiry leave the subject unchanged.
#pragma once

#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kPendingUpgradeFamily;

inline constexpr std::uint16_t kEffectUpgradeScheduled = 3720;

// Whether the upgrade has been neither activated nor cancelled, and has not expired at `time_ms`.
[[nodiscard]] bool is_upgrade_pending(const proto::RulesInForce& upgrade, std::uint32_t rules_in_force,
                                      const proto::Genesis& genesis, std::uint64_t time_ms);

// Replaces any pending upgrade.
void schedule_upgrade(Execution& execution, const proto::RulesInForce& upgrade);
// Cancels the pending upgrade, unless a membership change is pending: a withdrawal applies to that change first.
void withdraw_upgrade(Execution& execution);

}  // namespace circula::ledger
