// Warns the operator of organisations whose budgets are running low.
//
// Thread rule: one thread. Crash rule: nothing is stored.
#pragma once

#include <optional>
#include <set>

#include "node/budget/budgets.h"
#include "node/health/finding.h"

namespace circula::node {

class BudgetWatch {
 public:
  // An organisation is low from 80% of a limit until it is back below 70%. Findings are public, so only the log names it.
  [[nodiscard]] std::optional<Finding> look(const Budgets& budgets, std::uint16_t node, std::uint64_t now_ms);

 private:
  std::set<std::string> low_;
};

}  // namespace circula::node
