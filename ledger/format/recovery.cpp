#include "ledger/format/recovery.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/format/canonical.h"
#include "ledger/format/membership.h"
#include "ledger/values/feature.h"

namespace circula::ledger {
namespace {

bool same_identity(const proto::Member& one, const proto::Member& other) {
  return one.oid() == other.oid() &&
         std::ranges::equal(
             keys_of(one), keys_of(other), {}, [](const std::string* key) { return *key; },
             [](const std::string* key) { return *key; });
}

}  // namespace

bool has_one_operator(const proto::Configuration& members) {
  return std::ranges::adjacent_find(members.members(), std::not_equal_to(), &proto::Member::oid) ==
         members.members().end();
}

bool may_recover_alone(const proto::Configuration& members) {
  return has_feature(rules_of(members), Feature::kLoneRecovery) && has_one_operator(members);
}

Result<proto::Configuration> members_after_loss(const proto::Configuration& now, std::uint32_t survivor,
                                                const std::set<std::uint32_t>& lost,
                                                std::uint64_t final_height) {
  if (!is_voter(now, survivor))
    return error(Code::E_USAGE,
                 UserMessage("node {} is not a voter; plan the recovery on a voter, if necessary after "
                             "restoring it from a backup of this node (docs/operations/runbook.md)",
                             survivor));
  if (lost.contains(survivor))
    return error(Code::E_USAGE,
                 UserMessage("node {} is the surviving node and cannot be listed as lost", survivor));
  for (const std::uint32_t node : lost) {
    if (find_member(now, node) == nullptr)
      return error(Code::E_USAGE, UserMessage("node {} is not a member", node));
  }
  const auto lost_voters =
      std::ranges::count_if(lost, [&](std::uint32_t node) { return is_voter(now, node); });
  // A sole voter that was restored from a backup has no other voter to give up.
  if (voter_count(now) > 1 && 2 * lost_voters < voter_count(now))
    return error(Code::E_USAGE,
                 "a majority of the voters remains; use `circula voter replace`, which is safe");
  proto::Configuration next;
  for (const proto::Member& member : now.members()) {
    if (lost.contains(member.node_id())) continue;
    *next.add_members() = member;
    next.mutable_members()->rbegin()->set_role(member.node_id() == survivor ? proto::MEMBER_ROLE_VOTER
                                                                            : proto::MEMBER_ROLE_LEARNER);
  }
  if (now.has_rules()) {
    *next.mutable_rules() = now.rules();
    next.mutable_rules()->clear_approvals();
  }
  next.mutable_recovery()->set_final_height(final_height);
  next.mutable_recovery()->mutable_lost()->Assign(lost.begin(), lost.end());
  return next;
}

std::string lost_nodes(const proto::Recovery& recovery) {
  std::string text;
  for (const std::uint32_t node : recovery.lost()) text += (text.empty() ? "" : ", ") + std::to_string(node);
  return text.empty() ? "none" : text;
}

Bytes recovery_statement(const Digest& chain_id, std::uint64_t height, const Digest& parent,
                         const proto::Configuration& configuration) {
  proto::Configuration unsigned_one = configuration;
  unsigned_one.mutable_recovery()->clear_approvals();
  Bytes rest;
  crypto::put_u64be(rest, height);
  crypto::put_bytes(rest, parent.view());
  crypto::put_bytes(rest, crypto::sha256(serialise_canonical(unsigned_one)).view());
  return statement(kRecoveryContext, chain_id, rest);
}

Result<void> check_recovery_step(const proto::Configuration& now, ByteView next, const BlockHeader& header) {
  const auto fault = [](const UserMessage& what) { return error(Code::E_FORMAT, what, "configuration"); };
  const auto configuration = parse_canonical<proto::Configuration>(next, Code::E_FORMAT);
  if (!configuration) return fault(configuration.error().detail);
  if (!configuration->has_recovery()) return fault("the recovery block has no recovery details");
  if (auto repeated = check_rules_repeated(now, *configuration); !repeated) return repeated;
  if (!std::ranges::is_sorted(configuration->members(), std::ranges::less_equal(), &proto::Member::node_id))
    return fault("members must be unique and sorted by node id");
  for (const proto::Member& member : configuration->members()) {
    const proto::Member* before = find_member(now, member.node_id());
    if (before == nullptr || !same_identity(*before, member)) return fault("a recovery must not add nodes");
    const bool survives = member.node_id() == header.proposer;
    if (member.role() != (survives ? proto::MEMBER_ROLE_VOTER : proto::MEMBER_ROLE_LEARNER))
      return fault("the proposer must be the only voter after a recovery");
  }
  if (!is_voter(*configuration, header.proposer))
    return fault("the proposer must be the only voter after a recovery");
  const proto::Recovery& recovery = configuration->recovery();
  std::vector<std::uint32_t> lost;
  for (const proto::Member& member : now.members()) {
    if (find_member(*configuration, member.node_id()) == nullptr) lost.push_back(member.node_id());
  }
  if (!std::ranges::equal(recovery.lost(), lost))
    return fault("a recovery must list exactly the nodes that it removes");
  if (recovery.final_height() >= header.height)
    return fault("the last final block must precede the recovery");
  const auto& approvals = recovery.approvals();
  const bool whole = std::ranges::all_of(approvals, [&](const proto::RecoveryApproval& approval) {
    return approval.officer().size() == PublicKey::kSize &&
           parse_member_signature(rules_of(now), approval.signature());
  });
  if (approvals.size() != kRecoveryOfficers || !whole ||
      !std::ranges::is_sorted(approvals, std::ranges::less_equal(), &proto::RecoveryApproval::officer))
    return fault("a recovery requires the signatures of two officers, sorted by key");
  return {};
}

}  // namespace circula::ledger
