// Record 33 REG_ORDER, since rules 2: a regulator stops a title, all titles to some data, or the money of an organisation,
// and lifts that again.
//
// Of what is stopped nothing new is ordered, delivered or settled, no right moves, and what is on hold stays there. Each
// refusal names the order (E_FROZEN).
//
// Invariant (I29): between the order and its end nothing of its target moves, except as ledger/duties/ permits.
#pragma once

#include "ledger/assets/reg_order.pb.h"
#include "ledger/assets/registered.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kRegOrderFamily;

inline constexpr std::uint16_t kEffectRegOrder = 3301;

// The operation `freeze`. The order gets the record's id.
[[nodiscard]] Result<void> issue_freeze(Execution& execution, const proto::RegFreeze& body);
// E_SCOPE unless the author can lift the order, or all orders that cover the title. Otherwise one regulator could
// dispose of property that another has frozen.
[[nodiscard]] Result<void> check_order_liftable(Execution& execution, const ShortId& order,
                                                const std::string& issuer);
[[nodiscard]] Result<void> check_orders_liftable(Execution& execution, const ShortId& title);

}  // namespace circula::ledger
