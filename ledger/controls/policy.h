// Record 3 POLICY: the signatures that an organisation requires of itself, in addition to those that the rules
// require. policy_check.h enforces them.
//
// Invariants
//  1. a change takes effect only after policy_cooling_ms, and without a deadline entry;
//  2. no policy applies to KEY or POLICY, so an officer can always repair one that nobody can satisfy.
#pragma once

#include "ledger/controls/policy.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

inline constexpr std::uint16_t kRecordPolicy = 3;
inline constexpr std::uint16_t kEffectPolicySet = 301;
inline constexpr std::uint16_t kEffectPolicyCancelled = 302;
inline constexpr std::uint16_t kEffectPolicyMet = 303;

extern const Family kPolicyFamily;

// The state in which a pending change has become current if its cooling period is over.
[[nodiscard]] proto::PolicyState current_policy(const Execution& execution, proto::PolicyState state);

}  // namespace circula::ledger
