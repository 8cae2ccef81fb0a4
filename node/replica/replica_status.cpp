// What the replica shows of itself.
#include <fmt/core.h>

#include <algorithm>

#include "node/finality/peer_message.h"
#include "node/replica/replica.h"

namespace circula::node {

NodeNumber Replica::leader() const { return raft_ ? raft_->leader().value : 0; }

// What this node has not executed is final: it was away, or is slow.
bool Replica::is_far_behind() const {
  constexpr std::uint64_t kEntries = 10'000;  // seconds of a busy ledger
  return log_.executed_size() + kEntries < finality_.known_final_size();
}

bool Replica::has_left() const {
  return std::ranges::count(members_->peers(), options_.self, &MemberLog::Peer::node) == 0 &&
         members_->member(options_.self) != nullptr && !members_->handover_after(finality_.newest().height);
}

bool Replica::is_pending(const Digest& envelope_id) const {
  return pool_.holds_intent(envelope_id) || log_.height_of(envelope_id) != 0;
}

std::string Replica::waits_for(const Digest& envelope_id) const {
  if (has_left()) return "another node: this node has left the chain";
  if (is_isolated()) return "contact with a voter";
  if (!is_pending(envelope_id)) return finality_.waiting_for();
  if (raft_ && leader() == 0) return fmt::format("a leader: {}", raft_->why_not_leader().text);
  const std::uint64_t height = log_.height_of(envelope_id);
  if (height == 0) return "the leader to put it into a block";
  const std::string block = fmt::format("block {}", height);
  if (!raft_ || height <= log_.committed_height()) return fmt::format("this node to execute {}", block);
  return block + ": " + raft_->why_not_committed({height}).text;
}

NodeStatus Replica::status() const {
  NodeStatus status;
  status.node_id = options_.self;
  status.role = raft_ ? consensus::role_name(raft_->role()) : "learner";
  const auto is_self = [this](const MemberLog::Peer& peer) { return peer.node == options_.self; };
  if (members_->member(options_.self) == nullptr) {
    status.role = "guest";
  } else if (std::ranges::none_of(members_->peers(), is_self)) {
    status.role = has_left() ? "left" : "leaving";
  }
  // A learner hears no leader: it names the proposer of the newest block that it holds.
  status.leader = raft_ ? leader() : newest_proposer();
  status.term = raft_ ? raft_->term().value : log_.tip().term;
  status.rules = options_.rules;
  status.rules_in_force = ledger::rules_of(members_->before(log_.executed_height() + 1));
  if (const auto& next = members_->next(); next && ledger::rules_of(*next) > status.rules_in_force) {
    const std::string reason = rules_wait_for(next->rules());
    status.agreed_rules = {next->rules(), reason.empty() ? "the block that activates the rules" : reason};
  } else if (agreed_rules_ && !has_feature(status.rules_in_force, ledger::Feature::kUpgradeByResolution)) {
    status.agreed_rules = {*agreed_rules_, plan_waits_for()};
  }
  status.committed_height = log_.committed_height();
  status.executed_height = log_.executed_height();
  status.restart_height = members_->last_recovery(status.executed_height);
  status.is_isolated = is_isolated();
  status.is_far_behind = is_far_behind();
  status.ledger_time_ms = log_.executed_time_ms();
  status.pool_envelopes = pool_.size();
  status.pool_bytes = pool_.bytes();
  status.pool_waits_ms = censorship_.longest_wait_ms(now_ms_);
  status.read_only = read_only_;
  if (raft_ && leader() == 0) status.why_not_leader = raft_->why_not_leader().text;
  status.in_doubt = raft_ && raft_->in_doubt();
  if (is_voter(options_.self) && !standing_.word_counts())
    status.why_in_doubt = standing_.waiting_for(voters());
  status.checkpoint = finality_.newest();
  if (finality_.newest().height < log_.executed_height()) status.why_not_final = finality_.waiting_for();
  for (const auto& [node, voter] : members_->peers()) {
    // The transport pings a silent channel and closes a dead one, so an open channel is a peer that is up.
    const PeerView* view = peers_.find(node);
    const bool up = node == options_.self || (view != nullptr && view->up);
    (voter ? status.voters : status.learners) += 1;
    if (up) (voter ? status.voters_up : status.learners_up) += 1;
    NodeStatus::Peer peer;
    peer.node_id = node;
    peer.role = voter ? "voter" : "learner";
    peer.up = up;
    peer.is_ignored = voter && peers_.is_ignored(node);
    peer.cosigned_height = finality_.newest_cosigned_height(node);
    peer.rules = rules_known_by(node);
    peer.has_forgotten = standing_.has_forgotten(node);
    if (node == options_.self) {
      peer.program = options_.program;
      peer.messages = kPeerMessagesVersion;
      peer.condition = condition();
      peer.clock_ahead_ms = 0;
    } else if (view != nullptr) {
      peer.program = view->program;
      peer.messages = view->messages;
      peer.failures = view->score.failures();
      peer.condition = view->condition;
      if (view->condition) peer.clock_ahead_ms = view->clock_ahead_ms;
    }
    peer.has_forgotten = peer.has_forgotten || (peer.condition && peer.condition->has_forgotten);
    if (raft_ && raft_->is_leader()) {
      if (const auto progress = raft_->progress().find({node}); progress != raft_->progress().end()) {
        peer.acknowledged_height = progress->second.match().value;
      }
    }
    status.peers.push_back(std::move(peer));
  }
  return status;
}

}  // namespace circula::node
