// The subject reserved/<digest>. A reservation and a regulator's `end` apply to the data, because a department can
// replace both its title and its operation.
#pragma once

#include "ledger/assets/operated.h"
#include "ledger/assets/registered.h"

namespace circula::ledger {

inline constexpr std::uint16_t kEffectReserved = 3206;

// False once the added title has been revoked, so that a false claim does not block the data's real owner.
[[nodiscard]] bool is_reserved_data(Execution& execution, const std::string& digest);
// For the asset's own digest or that of its group.
[[nodiscard]] bool has_reserved_data(Execution& execution, const Registered& asset);

// E_POLICY unless every regulator that has barred the data, or a superior one, has signed.
[[nodiscard]] Result<void> reserve_data(Execution& execution, const Registered& asset,
                                        const proto::OperationState& operation);
// REQUIRES: the asset has been added to an operation, and the author is a regulator.
void bar_reserved_data(Execution& execution, const Registered& asset);

}  // namespace circula::ledger
