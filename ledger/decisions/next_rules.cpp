// By which rules the chain goes on.
#include "ledger/decisions/matter.h"

#include "ledger/format/membership.h"
#include "ledger/members/govern.h"
#include "ledger/members/pending_upgrade.h"

namespace circula::ledger {

Result<void> check_rules(Execution& execution, const proto::RulesInForce& next) {
  const auto now = execution.must_read<proto::Configuration>(config_key("voters"));
  if (!next.approvals().empty())
    return error(Code::E_FORMAT, "omit the approvals, because the votes on the proposal replace them",
                 "rules.approvals");
  if (auto good = check_rules_step(now, with_rules(now, next)); !good)
    return error(good.error().code, good.error().detail, "rules");
  const std::uint64_t now_ms = execution.chain().time_ms;  // of the block: the decision may count late
  const std::uint64_t lead_ms = execution.parameters().activation_lead_ms();
  if (next.from_ms() < now_ms + lead_ms)
    return error(Code::E_TOO_SOON,
                 UserMessage("the new rules must start at least {} ms after the decision", lead_ms),
                 "rules.from_ms");
  const std::uint64_t within_ms = lead_ms + execution.parameters().record_lifetime_max_ms();
  if (next.from_ms() > now_ms + within_ms)
    return error(Code::E_TIME,
                 UserMessage("the new rules must start at most {} ms after the decision", within_ms),
                 "rules.from_ms");
  if (execution.rules().has(Feature::kExpiringUpgrades)) return {};
  const auto under_way = execution.read<proto::NextVoters>(config_key("voters/next"));
  if (under_way && under_way->has_configuration())
    return error(Code::E_STATE, "another configuration change is in progress", "rules");
  return {};
}

void change_rules(Execution& execution, const proto::RulesInForce& rules) {
  if (execution.rules().has(Feature::kExpiringUpgrades)) return schedule_upgrade(execution, rules);
  const auto now = execution.must_read<proto::Configuration>(config_key("voters"));
  proto::NextVoters next;
  *next.mutable_configuration() = with_rules(now, rules);
  execution.change(config_key("voters/next"), kEffectNextVoters, next, next);
}

}  // namespace circula::ledger
