// Peers with restricted rights: voters that the operator ignores, and learners that the members have removed.
#include <algorithm>

#include "node/replica/replica.h"

namespace circula::node {
namespace {

constexpr std::uint64_t kRemovedAdmissionMs = 24ULL * 3600 * 1000;  // as long as an invite

// Messages that influence this node on the sender's word alone. The others are verified, or only displayed.
bool requires_trust(const proto::PeerMessage& message) {
  return message.has_consensus() || message.has_standing_answer() || message.has_pace_answer() ||
         message.has_joining() || message.has_latest_response();
}

}  // namespace

void Replica::ignore_voters(const std::set<NodeNumber>& voters) {
  for (auto& [peer, view] : peers_) view.is_ignored = false;
  for (const NodeNumber voter : voters) {
    peers_[voter].is_ignored = true;
    peers_[voter].clock_told_ms = 0;
  }
  // A held block resets the election timer when its last envelope arrives, which its leader can delay at will.
  if (held_.any() && !held_.source().is_proven && voters.contains(held_.source().node)) forget_held();
}

bool Replica::accepts(NodeNumber from, const proto::PeerMessage& message) const {
  if (message.has_block_request()) return true;
  if (removal_height(from) != 0 || (peers_.is_ignored(from) && requires_trust(message))) return false;
  // A node that is new itself does not know the newest members yet, but needs their answers.
  const bool answers = (message.has_blocks() || message.has_final_note()) && pull_.has_asked(from);
  return answers || message.has_latest_request() || members_->member(from) != nullptr;
}

std::uint64_t Replica::removal_height(NodeNumber learner) const {
  const auto found = members_->removed_learners().find(learner);
  return found == members_->removed_learners().end() ? 0 : found->second;
}

// Unlike the time of the last block, this advances on an idle chain with a wall clock.
std::uint64_t Replica::ledger_clock_ms() const {
  const bool is_scripted = genesis_.message().clock() == ledger::proto::CLOCK_SCRIPTED;
  return std::max(log_.executed_time_ms(), is_scripted ? 0 : wall_.now_ms());
}

void Replica::admit_removed_learners() {
  admission_ends_ms_ = UINT64_MAX;
  for (auto& [peer, view] : peers_) view.is_removed = false;
  for (const auto& [learner, height] : members_->removed_learners()) {
    peers_[learner].is_removed = true;
    const std::optional<ledger::ParentLink> removal = log_.link(height);
    if (!removal || ledger_clock_ms() >= removal->time_ms + kRemovedAdmissionMs) continue;
    admission_ends_ms_ = std::min(admission_ends_ms_, removal->time_ms + kRemovedAdmissionMs);
    effects_.removed_learners.push_back(*members_->member(learner));
  }
}

// A removed learner cannot reach a later checkpoint. It needs this one for the receipts of its last blocks.
void Replica::keep_removal_checkpoints(const FinalCheckpoint& finalised) {
  for (const auto& [learner, height] : members_->removed_learners()) {
    FinalCheckpoint& kept = peers_[learner].removal;
    if (kept.height < height && finalised.height >= height) kept = finalised;
  }
}

}  // namespace circula::node
