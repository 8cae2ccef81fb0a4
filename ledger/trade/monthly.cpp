#include "ledger/trade/monthly.h"

#include <fmt/core.h>

namespace circula::ledger {

Period month_around(Seconds time) { return parse_period(month_key(time)).value(); }

Result<void> check_triggers(const Milestones& milestones, bool metered, const std::string& field) {
  Seconds previous_s = 0;
  for (const proto::Milestone& milestone : milestones) {
    const auto at = [&](std::string_view name) {
      return fmt::format("{}.milestones[{}].{}", field, milestone.n() - 1, name);
    };
    if (metered != (milestone.trigger() == proto::MILESTONE_TRIGGER_USAGE))
      return error(
          Code::E_TERMS,
          metered ? "the deal has a tariff, so it requires monthly milestones with the trigger usage"
                  : "only a paid deal with a tariff can have monthly milestones; use the trigger delivery",
          at("trigger"));
    if (!metered) continue;
    const Seconds last_s = month_around(milestone.due_s()).to - 1;
    if (milestone.due_s() != last_s)
      return error(Code::E_TERMS,
                   UserMessage("a metered milestone must be due in the last second of its month, {}",
                               format_time(last_s)),
                   at("due_s"));
    if (last_s <= previous_s)
      return error(Code::E_TERMS, "months must be in ascending order, without duplicates", at("due_s"));
    previous_s = last_s;
  }
  return {};
}

Result<void> check_not_metered(const proto::MilestoneState& milestone) {
  if (!is_metered(milestone)) return {};
  return error(Code::E_TERMS, "the milestone is metered; submit a usage count instead", "milestone");
}

Result<void> check_count_time(const proto::MilestoneState& milestone, bool is_final, Seconds time) {
  const Period month = month_around(milestone.due_s());
  if (is_final && time < month.to)
    return error(Code::E_TOO_SOON,
                 UserMessage("the month {} has not ended; submit its final count from {}",
                             month_key(month.from), day_key(month.to)),
                 "count.final");
  if (time >= month.from) return {};
  return error(Code::E_TOO_SOON, UserMessage("the month {} has not started", month_key(month.from)),
               "count.milestone");
}

}  // namespace circula::ledger
