#include "node/budget/budget_watch.h"

#include <algorithm>

#include "node/runtime/event_log.h"

namespace circula::node {

std::optional<Finding> BudgetWatch::look(const Budgets& budgets, std::uint16_t node, std::uint64_t now_ms) {
  const std::set<std::string> before = std::exchange(low_, {});
  for (const Budgets::Used& used : budgets.used(now_ms)) {
    const bool was_low = before.contains(used.oid);
    if (std::max(used.bytes, used.time) < (was_low ? 0.7 : 0.8)) continue;
    low_.insert(used.oid);
    if (!was_low)
      log_event(
          LogLevel::kWarn, "budget_low",
          {{"oid", used.oid}, {"limit", used.bytes > used.time ? "bytes_per_day" : "seconds_per_hour"}});
  }
  if (low_.empty()) return std::nullopt;
  return Finding{.kind = FindingKind::kBudgetLow,
                 .node = node,
                 .text = "an organisation has used most of its budget on this node",
                 .remedy =
                     "find it in the log event budget_low; if its use is legitimate, raise its limits "
                     "(docs/operations/budgets.md)",
                 .command = {}};
}

}  // namespace circula::node
