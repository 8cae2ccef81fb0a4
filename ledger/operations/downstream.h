// The guards for titles that are derived, at any depth, from an operation's products.
#pragma once

#include "ledger/state/execution.h"

namespace circula::ledger {

// E_LICENCE_INACTIVE if an upstream operation was ended early. No other licence or later operation cures that.
[[nodiscard]] std::optional<Veto> ended_operation_guard(Execution& execution, const Target& target);

// E_REDEVELOP if an operator or its affiliate derives from its operation's product, or from a derivative.
[[nodiscard]] std::optional<Veto> redevelopment_guard(Execution& execution, const Target& target);
// E_REDEVELOP if it sells or licenses a derivative, or receives a share or standalone licence of one.
[[nodiscard]] std::optional<Veto> operator_stake_guard(Execution& execution, const Target& target);

}  // namespace circula::ledger
