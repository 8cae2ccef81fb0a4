#include "ledger/members/quorum.h"

#include <algorithm>

#include "ledger/format/membership.h"
#include "ledger/members/identity.h"
#include "ledger/members/successors.h"

namespace circula::ledger {

bool may_veto(const google::protobuf::RepeatedField<int>& kinds, const std::string& region,
              const std::string& industry) {
  return std::ranges::count(kinds, proto::ORG_KIND_REGULATOR) != 0 && region.empty() && industry.empty();
}

bool may_run(const proto::Member& node, const google::protobuf::RepeatedField<int>& kinds) {
  return std::ranges::any_of(kinds, [&](int kind) {
    const bool watches = kind == proto::ORG_KIND_REGULATOR || kind == proto::ORG_KIND_AUDITOR;
    return std::ranges::count(kVoterKinds, static_cast<proto::OrgKind>(kind)) != 0 ||
           (watches && !votes(node));
  });
}

bool is_active_kind(Execution& execution, const std::string& oid,
                    std::initializer_list<proto::OrgKind> kinds) {
  const auto organisation = active_organisation(execution, oid, "");
  return organisation &&
         std::ranges::any_of(kinds, [&](proto::OrgKind kind) { return has_kind(*organisation, kind); });
}

bool is_proposing_exchange(Execution& execution) {
  const std::string& author = execution.author_oid();
  return execution.rules().has(Feature::kNodeOperators) &&
         is_active_kind(execution, author, {proto::ORG_KIND_EXCHANGE}) &&
         exchange_in_charge(execution, author) == author;
}

proto::Configuration members_now(Execution& execution) {
  return execution.read<proto::Configuration>(config_key("voters")).value_or(proto::Configuration());
}

bool has_protected_vote(Execution& execution, const std::string& oid) {
  if (!execution.rules().has(Feature::kProtectedVotes)) return false;
  const proto::Configuration now = members_now(execution);
  return std::ranges::any_of(now.members(),
                             [&](const proto::Member& node) { return votes(node) && node.oid() == oid; });
}

bool has_valid_vote(Execution& execution, const proto::Member& node) {
  return votes(node) && (execution.rules().has(Feature::kProtectedVotes) ||
                         is_active_kind(execution, node.oid(), kVoterKinds));
}

bool removes_only_nodes_of(const proto::Configuration& now, const proto::MemberChange& change,
                           const std::string& oid) {
  return change.add().empty() && change.promote().empty() && !change.remove().empty() &&
         std::ranges::all_of(change.remove(), [&](std::uint32_t node_id) {
           const proto::Member* node = find_member(now, node_id);
           return node != nullptr && node->oid() == oid;
         });
}

Result<void> check_voters_agree(Execution& execution, const proto::Configuration& now,
                                const AgreedOids& agreed, std::uint32_t needed) {
  const auto count =
      static_cast<std::uint32_t>(std::ranges::count_if(now.members(), [&](const proto::Member& member) {
        return std::ranges::binary_search(agreed, member.oid()) && has_valid_vote(execution, member);
      }));
  if (count >= needed) return {};
  return error(Code::E_QUORUM, UserMessage("approved by {} of {} voters, but the quorum is {}", count,
                                           voter_count(now), needed));
}

Result<void> check_no_objection(Execution& execution, const AgreedOids& agreed,
                                std::uint64_t window_ends_ms) {
  if (execution.time_ms() >= window_ends_ms) return {};
  for (const std::string& regulator : execution.chain().chain.regulators()) {
    if (std::ranges::binary_search(agreed, regulator) ||
        !is_active_kind(execution, regulator, {proto::ORG_KIND_REGULATOR}))
      continue;
    return error(Code::E_TOO_SOON, UserMessage("regulator {} can veto the proposal until {}", regulator,
                                               format_time_ms(window_ends_ms)));
  }
  return {};
}

}  // namespace circula::ledger
