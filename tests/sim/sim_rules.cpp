// A consortium that is upgraded node by node, and moves to rules 2 or 3 while everything else goes wrong.
#include "ledger/format/membership.h"
#include "tests/sim/sim_world.h"
#include "tests/sim/sometimes.h"

namespace circula::sim {
namespace {

constexpr std::uint64_t kAgainUs = 2'000'000;  // when nobody was there to take the plan

}  // namespace

// Before the nodes start. The step may come before, between or after the upgrades.
void World::begin_upgrades() {
  if (!plan_.changes_rules) return;
  const std::uint64_t for_us = options_.virtual_s * 1'000'000;
  for (const auto& one : nodes_) {
    if (random_.chance(500'000)) continue;
    old_.insert(one->id());
    at(kWarmUpUs + random_.below(for_us), [this, id = one->id()] { upgrade(id); });
  }
  at(kWarmUpUs + random_.below(for_us), [this] { agree_on_rules(); });
}

void World::upgrade(NodeNumber id) {
  if (old_.erase(id) == 0) return;
  trace(id, "upgrade", {});
  if (!node(id).alive()) return;
  node(id).crash();
  times_.ended(id);
  crashed_at_us_[id] = now_us_;
  restart_at_us_[id] = now_us_ + random_.between(10'000, 3'000'000);
}

void World::saw_outdated(NodeNumber id) {
  if (!old_.contains(id)) throw Violation("rules", "a program that has the rules stops over them");
  sometimes<"a node stops because its program lacks the rules">();
  old_.erase(id);
  times_.ended(id);
  crashed_at_us_[id] = now_us_;
  restart_at_us_[id] = now_us_ + random_.between(10'000, 3'000'000);
}

void World::agree_on_rules() {
  if (ledger::rules_of(members_.newest()) != 1) return;
  chain_.set_time_ms(wall_ms());
  const auto rules =
      chain_.signed_rules({"exchange", "regulator"}, random_.chance(250'000) ? 2 : ledger::kNewestRules);
  for (SimNode* one : members()) {
    if (!one->alive() || times_.stands_still(one->id()) || !one->replica().agree_on_rules(rules)) continue;
    one->drain();
    return;
  }
  at(kAgainUs, [this] { agree_on_rules(); });
}

// Long after healing. Members change first, and a decision about them may have to wait.
void World::check_rules() {
  const bool changed = plan_.changes_rules && ledger::rules_of(members_.newest()) != 1;
  if (changed) report_.rules_changed = 1;
  sometimes<"a world goes over to new rules">(changed);
  if (plan_.changes_rules && !changed && !plan_.changes_members && to_leave_ == 0)
    throw Violation("converges", "the upgrade of the rules was agreed on, and has not come");
}

}  // namespace circula::sim
