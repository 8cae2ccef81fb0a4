#include "node/finality/member_log.h"

#include <algorithm>
#include <cassert>
#include <map>

#include "ledger/format/canonical.h"

namespace circula::node {
namespace {

using ledger::find_member;

bool same_voters(const MemberLog::Configuration& one, const MemberLog::Configuration& other) {
  const auto voters = [](const MemberLog::Configuration& all) {
    MemberLog::Configuration found;
    for (const MemberLog::Member& member : all.members()) {
      if (ledger::votes(member)) *found.add_members() = member;
    }
    return ledger::serialise_canonical(found);
  };
  return voters(one) == voters(other);
}

}  // namespace

consensus::Configuration to_core(const ledger::proto::Configuration& configuration) {
  consensus::Configuration core;
  const bool joint = ledger::is_joint(configuration);
  for (const ledger::proto::Member& member : configuration.members()) {
    const consensus::NodeId node{static_cast<NodeNumber>(member.node_id())};
    if (!ledger::votes(member)) continue;
    if (member.role() != ledger::proto::MEMBER_ROLE_LEAVING) core.voters.push_back(node);
    if (joint && member.role() != ledger::proto::MEMBER_ROLE_JOINING) core.outgoing.push_back(node);
  }
  return core;
}

std::optional<consensus::Configuration> configuration_of(const ledger::BlockFrame& frame) {
  if (frame.configuration.empty()) return std::nullopt;
  const auto configuration = ledger::parse_canonical<ledger::proto::Configuration>(frame.configuration);
  return configuration ? std::optional(to_core(*configuration)) : std::nullopt;
}

MemberLog::MemberLog(ByHeight configurations, const ledger::AcceptedRecoveries& recoveries)
    : configurations_(std::move(configurations)) {
  assert(configurations_.contains(0));
  for (const auto& [height, recovery] : recoveries) recoveries_[height] = recovery.configuration;
  list_peers();
}

void MemberLog::put(std::uint64_t height, Configuration configuration) {
  assert(height > newest_height());
  configurations_[height] = std::move(configuration);
  list_peers();
}

std::uint64_t MemberLog::last_recovery(std::uint64_t height) const {
  const auto later = recoveries_.upper_bound(height);
  return later == recoveries_.begin() ? 0 : std::prev(later)->first;
}

void MemberLog::authorise(std::optional<Configuration> next) {
  next_ = std::move(next);
  list_peers();
}

void MemberLog::truncate_from(std::uint64_t height) {
  const auto first = configurations_.lower_bound(height);
  if (first == configurations_.end()) return;
  configurations_.erase(first, configurations_.end());
  list_peers();
}

std::uint64_t MemberLog::executed_height() const {
  auto decided = std::prev(configurations_.end());
  if (decided != configurations_.begin() && ledger::is_joint(std::prev(decided)->second)) --decided;
  return decided == configurations_.begin() || decided->second.has_recovery() ? 0 : decided->first - 1;
}

ledger::InForce MemberLog::in_force(std::uint64_t height) const {
  const auto now = std::prev(configurations_.lower_bound(std::max<std::uint64_t>(height, 1)));
  return {now->second, now == configurations_.begin() ? now->second : std::prev(now)->second};
}

const MemberLog::Configuration* MemberLog::recovered(std::uint64_t height) const {
  for (auto at = recoveries_.rbegin(); at != recoveries_.rend() && at->first >= height; ++at) {
    if (at->second.recovery().final_height() < height) return &at->second;
  }
  return nullptr;
}

const MemberLog::Configuration& MemberLog::cosigners(std::uint64_t height) const {
  if (const Configuration* survivor = recovered(height)) return *survivor;
  auto found = std::prev(configurations_.lower_bound(std::max<std::uint64_t>(height, 1)));
  while (ledger::is_joint(found->second)) --found;  // genesis is none
  return found->second;
}

std::optional<std::uint64_t> MemberLog::handover_after(std::uint64_t height) const {
  for (auto next = configurations_.upper_bound(height); next != configurations_.end(); ++next) {
    if (recovered(next->first) == nullptr && !ledger::is_joint(next->second) &&
        !same_voters(next->second, cosigners(next->first)))
      return next->first;
  }
  return std::nullopt;
}

const MemberLog::Member* MemberLog::member(NodeNumber node) const {
  for (auto configuration = configurations_.rbegin(); configuration != configurations_.rend();
       ++configuration) {
    if (const Member* found = find_member(configuration->second, node)) return found;
  }
  return next_ ? find_member(*next_, node) : nullptr;
}

bool MemberLog::votes(NodeNumber node) const { return ledger::is_voter(newest(), node); }

std::vector<MemberLog::Member> MemberLog::connected(bool with_leavers) const {
  std::vector<Member> members;
  for (const Peer& peer : peers_) members.push_back(*member(peer.node));
  if (!with_leavers) return members;
  for (const Member& left : in_force(newest_height()).now.members()) {
    if (std::ranges::none_of(members, [&](const auto& one) { return one.node_id() == left.node_id(); }))
      members.push_back(left);
  }
  return members;
}

void MemberLog::list_peers() {
  ++revision_;
  std::map<NodeNumber, bool> peers;
  if (next_) {
    for (const Member& member : next_->members()) peers[static_cast<NodeNumber>(member.node_id())] = false;
  }
  for (const Member& member : newest().members())
    peers[static_cast<NodeNumber>(member.node_id())] = ledger::votes(member);
  peers_.clear();
  for (const auto& [node, votes] : peers) peers_.push_back({node, votes});
  list_removed_learners();
}

// Nodes that a recovery declared lost must never connect again.
void MemberLog::list_removed_learners() {
  removed_learners_.clear();
  for (auto after = std::next(configurations_.begin()); after != configurations_.end(); ++after) {
    if (after->second.has_recovery()) continue;
    for (const Member& member : std::prev(after)->second.members()) {
      if (!ledger::votes(member) && find_member(after->second, member.node_id()) == nullptr)
        removed_learners_[static_cast<NodeNumber>(member.node_id())] = after->first;
    }
  }
  for (const Peer& peer : peers_) removed_learners_.erase(peer.node);
}

bool is_signed_by_proposer(const ledger::BlockFrame& frame, const MemberLog& members) {
  const MemberLog::Member* proposer = members.member(frame.header.proposer);
  if (proposer == nullptr) return false;
  const crypto::VerifyJob job =
      ledger::signature_job(frame, crypto::PublicKey::from(crypto::as_bytes(proposer->node_key())));
  return crypto::verify_batch({&job, 1}).front();
}

}  // namespace circula::node
