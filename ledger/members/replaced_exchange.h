// An exchange that has a successor can wind up its business, but has no authority over members.
#pragma once

#include "ledger/members/successors.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

// E_STATE if the exchange has a successor. Reads nothing before rules 3.
[[nodiscard]] inline Result<void> check_not_replaced(Execution& execution, const std::string& exchange,
                                                     std::string_view field) {
  if (!execution.rules().has(Feature::kReplacedExchanges)) return {};
  const std::string successor = exchange_in_charge(execution, exchange);
  if (successor == exchange) return {};
  return error(Code::E_STATE,
               UserMessage("exchange {} has been replaced; use its successor, {}", exchange, successor),
               std::string(field));
}

}  // namespace circula::ledger
