#include "ledger/format/membership.h"

#include <algorithm>
#include <map>

#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/format/canonical.h"
#include "ledger/values/feature.h"

namespace circula::ledger {
namespace {

using ById = std::map<std::uint32_t, proto::Member>;

ById by_id(const proto::Configuration& configuration) {
  ById members;
  for (const proto::Member& member : configuration.members()) members[member.node_id()] = member;
  return members;
}

// Under the rules of the configuration that it follows. The signatures stand in the block of the step alone.
proto::Configuration listed(const ById& members, const proto::Configuration& now) {
  proto::Configuration configuration;
  for (const auto& [id, member] : members) *configuration.add_members() = member;
  if (now.has_rules()) {
    *configuration.mutable_rules() = now.rules();
    configuration.mutable_rules()->clear_approvals();
  }
  return configuration;
}

// Only the incoming half, or only the outgoing one, with the role that its members have outside of a change.
ById voters_of(const proto::Configuration& configuration, proto::MemberRole half) {
  ById voters;
  for (const proto::Member& member : configuration.members()) {
    if (member.role() != proto::MEMBER_ROLE_VOTER && member.role() != half) continue;
    voters[member.node_id()] = member;
    voters[member.node_id()].set_role(proto::MEMBER_ROLE_VOTER);
  }
  return voters;
}

bool same(const ById& left, const ById& right) {
  return serialise_canonical(listed(left, {})) == serialise_canonical(listed(right, {}));
}

Result<void> check_limits(const proto::Configuration& configuration, std::uint32_t finality_extra) {
  const std::uint32_t voters = voter_count(configuration);
  if (voters == 0 || voters > kVotersMax)
    return error(Code::E_LIMIT,
                 UserMessage("a chain must have 1 to 9 voters; this change would leave {}", voters),
                 "members");
  if (finality_extra > voters - finality_quorum(voters, 0))
    return error(Code::E_LIMIT, "finality would need more cosignatures than there are voters", "members");
  return {};
}

}  // namespace

const proto::Member* find_member(const proto::Configuration& configuration, std::uint32_t node_id) {
  const auto& members = configuration.members();
  const auto found = std::ranges::find(members, node_id, &proto::Member::node_id);
  return found == members.end() ? nullptr : &*found;
}

std::array<const std::string*, 4> keys_of(const proto::Member& member) {
  return {&member.node_key(), &member.cosign_key(), &member.log_key(), &member.transport_key()};
}

bool votes(const proto::Member& member) {
  return member.role() == proto::MEMBER_ROLE_VOTER || member.role() == proto::MEMBER_ROLE_JOINING ||
         member.role() == proto::MEMBER_ROLE_LEAVING;
}

bool is_voter(const proto::Configuration& configuration, std::uint32_t node_id) {
  const proto::Member* member = find_member(configuration, node_id);
  return member != nullptr && votes(*member);
}

bool is_joint(const proto::Configuration& configuration) {
  return std::ranges::any_of(configuration.members(), [](const proto::Member& member) {
    return votes(member) && member.role() != proto::MEMBER_ROLE_VOTER;
  });
}

Result<void> check_rules_step(const proto::Configuration& now, const proto::Configuration& next) {
  constexpr std::size_t kProgramBytesMax = 32;
  constexpr int kApprovalsMax = 64;  // of at most nine voters, and regulators
  const auto fault = [](const UserMessage& what) { return error(Code::E_FORMAT, what, "members"); };
  const proto::RulesInForce& rules = next.rules();
  // A plan may skip versions, so that a production chain never executes a block under rules 2.
  const bool by_resolution = has_feature(rules_of(now), Feature::kUpgradeByResolution);
  if (rules.number() <= rules_of(now) || (by_resolution && rules.number() != rules_of(now) + 1))
    return fault("an upgrade must go to the next rules version");
  if (rules.program().empty() || rules.program().size() > kProgramBytesMax ||
      !std::ranges::all_of(rules.program(), [](char c) { return c > ' ' && c < 0x7f; }))
    return fault("a rules upgrade must name the release that implements it");
  if (is_joint(now) || serialise_canonical(with_rules(now, rules)) != serialise_canonical(next))
    return fault("a rules upgrade must not change the membership");
  const bool whole = std::ranges::all_of(rules.approvals(), [](const proto::RulesApproval& approval) {
    return approval.officer().size() == PublicKey::kSize && approval.signature().size() == Signature::kSize;
  });
  if (!whole || rules.approvals_size() > kApprovalsMax ||
      !std::ranges::is_sorted(rules.approvals(), std::ranges::less_equal(), &proto::RulesApproval::officer))
    return fault("a rules upgrade allows at most 64 well-formed approvals, sorted by officer key");
  // Later rules have a record for it.
  return rules.approvals().empty() != by_resolution
             ? fault(
                   "officer approvals are required to upgrade from rules 1, and not allowed for later "
                   "upgrades")
             : Result<void>();
}

std::uint32_t rules_of(const proto::Configuration& configuration) {
  return configuration.has_rules() ? configuration.rules().number() : 1;
}

proto::RulesInForce founding_rules(std::uint32_t number) {
  proto::RulesInForce rules;
  if (has_feature(number, Feature::kExplicitRules)) rules.set_number(number);
  return rules;
}

proto::Configuration with_rules(proto::Configuration now, const proto::RulesInForce& rules) {
  now.clear_recovery();
  *now.mutable_rules() = rules;
  return now;
}

Bytes rules_statement(const Digest& chain_id, const proto::RulesInForce& rules) {
  proto::RulesInForce unsigned_ones = rules;
  unsigned_ones.clear_approvals();
  return statement(kRulesContext, chain_id, crypto::sha256(serialise_canonical(unsigned_ones)).view());
}

Result<void> check_rules_repeated(const proto::Configuration& now, const proto::Configuration& next) {
  if (serialise_canonical(listed({}, now)) == serialise_canonical(listed({}, next)) &&
      next.rules().approvals().empty())
    return {};
  return error(Code::E_FORMAT, "the configuration must keep the rules of the previous one", "members");
}

Result<void> check_member(const proto::Member& member, const std::string& field) {
  if (member.node_id() == 0 || member.node_id() > UINT16_MAX)
    return error(Code::E_FORMAT, "a node id must be 1 to 65,535", field + ".node_id");
  if (member.role() != proto::MEMBER_ROLE_VOTER && member.role() != proto::MEMBER_ROLE_LEARNER)
    return error(Code::E_FORMAT, "a node must be a voter or a learner", field + ".role");
  for (const std::string* key : keys_of(member)) {
    if (key->size() != PublicKey::kSize || !crypto::is_valid_key(PublicKey::from(crypto::as_bytes(*key))))
      return error(Code::E_FORMAT, "not a valid Ed25519 public key", field);
  }
  return {};
}

Result<proto::Configuration> changed_members(const proto::Configuration& now,
                                             const proto::MemberChange& change,
                                             std::uint32_t finality_extra) {
  ById members = by_id(now);
  for (const std::uint32_t id : change.promote()) {
    const auto found = members.find(id);
    if (found == members.end())
      return error(Code::E_NOT_FOUND, UserMessage("node {} is not a member", id), "members.promote");
    if (found->second.role() != proto::MEMBER_ROLE_LEARNER)
      return error(Code::E_STATE, UserMessage("node {} is already a voter", id), "members.promote");
    found->second.set_role(proto::MEMBER_ROLE_VOTER);
  }
  for (const std::uint32_t id : change.remove()) {
    if (members.erase(id) == 0)
      return error(Code::E_NOT_FOUND, UserMessage("node {} is not a member", id), "members.remove");
  }
  for (const proto::Member& member : change.add()) {
    if (auto good = check_member(member, "members.add"); !good) return good.error();
    if (find_member(now, member.node_id()) != nullptr || !members.emplace(member.node_id(), member).second)
      return error(Code::E_DUPLICATE,
                   UserMessage("node {} is or was a member; node ids cannot be reused", member.node_id()),
                   "members.add.node_id");
  }
  proto::Configuration next = listed(members, now);
  if (auto good = check_limits(next, finality_extra); !good) return good.error();
  return next;
}

MemberDifference difference(const proto::Configuration& now, const proto::Configuration& next) {
  MemberDifference found;
  const auto compare = [&found](const proto::Configuration& one, const proto::Configuration& other,
                                std::vector<proto::Member>& voters) {
    for (const proto::Member& member : one.members()) {
      const proto::Member* there = find_member(other, member.node_id());
      if (votes(member) && (there == nullptr || !votes(*there))) voters.push_back(member);
      if (!votes(member) && there == nullptr) found.learners.push_back(member);
    }
  };
  compare(now, next, found.leaving);
  compare(next, now, found.joining);
  return found;
}

bool MemberDifference::replaces_one() const {
  return joining.size() == 1 && leaving.size() == 1 && learners.empty();
}

MemberDifference::Needs MemberDifference::needs() const {
  if (joining.empty() && leaving.empty() && !learners.empty()) return Needs::kOwners;
  return replaces_one() && joining[0].oid() == leaving[0].oid() ? Needs::kOwnerAndVoter : Needs::kVoters;
}

proto::Configuration joint_members(const proto::Configuration& now, const proto::Configuration& next) {
  ById joint = by_id(next);
  for (auto& [id, member] : joint) {
    const proto::Member* before = find_member(now, id);
    if (member.role() == proto::MEMBER_ROLE_VOTER && (before == nullptr || !votes(*before)))
      member.set_role(proto::MEMBER_ROLE_JOINING);
  }
  for (const proto::Member& member : now.members()) {
    if (!votes(member) || joint.contains(member.node_id())) continue;
    joint[member.node_id()] = member;
    joint[member.node_id()].set_role(proto::MEMBER_ROLE_LEAVING);
  }
  return listed(joint, now);
}

proto::Configuration members_after(const proto::Configuration& joint) {
  ById members;
  for (const proto::Member& member : joint.members()) {
    if (member.role() == proto::MEMBER_ROLE_LEAVING) continue;
    members[member.node_id()] = member;
    if (votes(member)) members[member.node_id()].set_role(proto::MEMBER_ROLE_VOTER);
  }
  return listed(members, joint);
}

proto::Configuration next_step(const proto::Configuration& now, const proto::Configuration& next) {
  if (is_joint(now)) return members_after(now);
  if (rules_of(next) > rules_of(now) && same(by_id(now), by_id(next))) return next;
  // It may have been decided before the rules that are in force now.
  return joint_members(now, next);
}

Result<void> check_configuration_step(const proto::Configuration& now, ByteView next) {
  const auto fault = [](const UserMessage& what) { return error(Code::E_FORMAT, what, "configuration"); };
  const auto configuration = parse_canonical<proto::Configuration>(next, Code::E_FORMAT);
  if (!configuration) return fault(configuration.error().detail);
  if (configuration->has_recovery()) return fault("only a recovery block has a recovery");
  if (rules_of(*configuration) != rules_of(now)) return check_rules_step(now, *configuration);
  if (auto repeated = check_rules_repeated(now, *configuration); !repeated) return repeated;
  if (!std::ranges::is_sorted(configuration->members(), std::ranges::less_equal(), &proto::Member::node_id))
    return fault("members must be unique and sorted by node id");
  for (proto::Member member : configuration->members()) {
    if (votes(member)) member.set_role(proto::MEMBER_ROLE_VOTER);
    if (auto good = check_member(member, "configuration"); !good) return good;
  }
  // What depends on the configuration of before has this field.
  const auto step = [](const UserMessage& what) { return error(Code::E_FORMAT, what, "members"); };
  if (is_joint(now)) {
    if (serialise_canonical(members_after(now)) == serialise_canonical(*configuration)) return {};
    return step("a joint configuration must be followed by its new voters");
  }
  if (voters_of(*configuration, proto::MEMBER_ROLE_JOINING).empty())
    return fault("a configuration has voters");
  if (same(voters_of(*configuration, proto::MEMBER_ROLE_LEAVING), voters_of(now, proto::MEMBER_ROLE_VOTER)))
    return {};
  return step("the next configuration must have the current voters as its outgoing set");
}

}  // namespace circula::ledger
