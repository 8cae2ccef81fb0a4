#include "ledger/members/pending_upgrade.h"

#include "ledger/members/govern.pb.h"

namespace circula::ledger {
namespace {

constexpr EffectType kPendingUpgradeEffects[] = {
    effect_type<proto::RulesInForce>(kEffectUpgradeScheduled, "upgrade scheduled")};
constexpr SubjectFields kPendingUpgradeSubjects[] = {
    subject_fields<proto::RulesInForce>(SubjectKind::kConfig, "config/upgrade", nothing_at_stake)};

}  // namespace

const Family kPendingUpgradeFamily = {"upgrade", {}, kPendingUpgradeEffects, kPendingUpgradeSubjects, {}};

bool is_upgrade_pending(const proto::RulesInForce& upgrade, std::uint32_t rules_in_force,
                        const proto::Genesis& genesis, std::uint64_t time_ms) {
  return upgrade.number() > rules_in_force &&
         time_ms < upgrade.from_ms() + genesis.parameters().record_lifetime_max_ms();
}

void schedule_upgrade(Execution& execution, const proto::RulesInForce& upgrade) {
  execution.change(config_key("upgrade"), kEffectUpgradeScheduled, upgrade, upgrade);
}

void withdraw_upgrade(Execution& execution) {
  if (!execution.rules().has(Feature::kExpiringUpgrades)) return;
  const auto nodes = execution.read<proto::NextVoters>(config_key("voters/next"));
  if (nodes && nodes->has_configuration()) return;
  const auto upgrade = execution.read<proto::RulesInForce>(config_key("upgrade"));
  if (upgrade && is_upgrade_pending(*upgrade, execution.rules().number(), execution.chain().genesis,
                                    execution.time_ms()))
    schedule_upgrade(execution, {});
}

}  // namespace circula::ledger
