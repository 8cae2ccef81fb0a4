// Accounts that a regulator has frozen (33 REG_ORDER): nothing leaves them, and what comes in waits in suspense, complete,
// until the order is lifted.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "ledger/money/account.h"
#include "ledger/money/frozen.pb.h"

namespace circula::ledger {

inline constexpr std::uint16_t kEffectFrozen = 3302;

// Whether the freeze applies to accounts at this exchange and in this currency.
[[nodiscard]] bool covers(const proto::FrozenAccounts& accounts, const Venue& venue);
// The order that freezes the organisation's money there; none under rules 1.
[[nodiscard]] std::optional<proto::FrozenAccounts> frozen_by(Execution& execution, std::string_view oid,
                                                             const Venue& venue);
// E_FROZEN, with the order's name.
[[nodiscard]] Error frozen_error(const UserMessage& what, const std::string& reg_order,
                                 const std::string& regulator, const std::string& field);

// E_LIMIT when too many orders stand on it.
[[nodiscard]] Result<void> freeze_accounts(Execution& execution, const std::string& oid,
                                           const proto::FrozenAccounts& accounts);
// Gives back what waits in suspense, wherever no other order holds it: E_AMOUNT. REQUIRES: the order froze accounts.
[[nodiscard]] Result<void> lift_accounts(Execution& execution, const std::string& oid,
                                         const ShortId& reg_order);

}  // namespace circula::ledger
