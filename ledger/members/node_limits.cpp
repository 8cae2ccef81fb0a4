#include "ledger/members/node_limits.h"

#include <fmt/core.h>
#include <algorithm>
#include <map>
#include <vector>

#include "crypto/hash.h"
#include "ledger/format/membership.h"
#include "ledger/members/chain_family.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

constexpr int kConfiguredNodesMax = 80;  // fits a subject's 16 KiB, which deadline processing does not check
constexpr int kLearnersPerOperatorMax = 4;
constexpr int kLearnerQuota = 8;
constexpr std::uint64_t kLearnerPeriodMs = 30ULL * 86'400'000;

std::map<std::string, std::size_t> new_learners_by_operator(const proto::Configuration& now,
                                                            const proto::Configuration& next) {
  std::map<std::string, std::size_t> added;
  for (const proto::Member& node : next.members()) {
    if (!votes(node) && find_member(now, node.node_id()) == nullptr) ++added[node.oid()];
  }
  return added;
}

// The quota is a fixed set of unique/ subjects for each operator and period.
std::vector<SubjectKey> free_learner_slots(Execution& execution, const std::string& oid) {
  std::vector<SubjectKey> slots;
  for (int slot = 0; slot < kLearnerQuota; ++slot) {
    const std::string name = fmt::format("{}/{}/{}", oid, execution.time_ms() / kLearnerPeriodMs, slot);
    SubjectKey key = unique_key("learner_slot", crypto::sha256(name));
    if (!execution.exists(key)) slots.push_back(std::move(key));
  }
  return slots;
}

}  // namespace

Result<void> check_node_limits(Execution& execution, const proto::Configuration& now,
                               const proto::Configuration& next) {
  if (!execution.rules().has(Feature::kNodeLimits)) return {};
  const std::string field = "propose.members.add";
  if (next.members_size() > std::max(kConfiguredNodesMax, now.members_size()))
    return error(Code::E_LIMIT,
                 UserMessage("a chain can have at most {} nodes, not {}; remove learners first",
                             kConfiguredNodesMax, next.members_size()),
                 field);
  for (const auto& added : new_learners_by_operator(now, next)) {
    const std::string& oid = added.first;
    const auto learners = std::ranges::count_if(
        next.members(), [&](const proto::Member& node) { return !votes(node) && node.oid() == oid; });
    if (learners > kLearnersPerOperatorMax)
      return error(Code::E_LIMIT,
                   UserMessage("{} can operate at most {} learners, not {}; remove learners first", oid,
                               kLearnersPerOperatorMax, learners),
                   field);
    if (added.second > free_learner_slots(execution, oid).size())
      return error(
          Code::E_LIMIT,
          UserMessage("{} can add at most {} learners per 30 days; its quota resets at {}", oid,
                      kLearnerQuota,
                      format_time_ms((execution.time_ms() / kLearnerPeriodMs + 1) * kLearnerPeriodMs)),
          field);
  }
  return {};
}

void charge_new_learners(Execution& execution, const proto::Configuration& now,
                         const proto::Configuration& next) {
  if (!execution.rules().has(Feature::kNodeLimits)) return;
  for (const auto& [oid, count] : new_learners_by_operator(now, next)) {
    const std::vector<SubjectKey> slots = free_learner_slots(execution, oid);
    for (std::size_t slot = 0; slot < count; ++slot) take_unique(execution, slots.at(slot), org_key(oid));
  }
}

}  // namespace circula::ledger
