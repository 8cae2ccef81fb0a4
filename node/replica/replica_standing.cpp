// Whether this voter's word counts: asked of the other voters at each start (node/replica/standing.h).
#include <fmt/core.h>

#include <algorithm>

#include "node/replica/replica.h"

namespace circula::node {
std::set<NodeNumber> Replica::voters() const {
  std::set<NodeNumber> voters;
  for (const auto& [node, votes] : members_->peers()) {
    if (votes) voters.insert(node);
  }
  return voters;
}

// By a majority of each half of the configuration (B2).
bool Replica::is_confirmed() const {
  const auto by = [this](const std::vector<consensus::NodeId>& half) {
    std::set<NodeNumber> voters;
    for (const consensus::NodeId voter : half) voters.insert(static_cast<NodeNumber>(voter.value));
    return voters.empty() || standing_.counts(voters);
  };
  const consensus::Configuration now = to_core(members_->newest());
  return by(now.voters) && by(now.outgoing);
}

Said Replica::said() const {
  if (raft_) return {raft_->term(), raft_->log().last(), finality_.promised_height()};
  return {learner_.saved().term, {{log_.tip().term}, {log_.tip().height}}, finality_.promised_height()};
}

void Replica::ask_for_standing(NodeNumber peer) {
  const bool open = standing_.kept().contradiction.empty() && !standing_.has_answered(peer);
  if (!open || peer == options_.self || !is_voter(peer) || !is_voter(options_.self)) return;
  proto::PeerMessage message;
  *message.mutable_standing_question() = standing_.question();
  send(peer, message);
}

void Replica::on_standing_question(NodeNumber from, const proto::StandingQuestion& question) {
  if (!is_voter(options_.self) || !is_voter(from)) return;
  Said heard{peers_[from].term, {}, finality_.newest_cosigned_height(from)};
  if (is_leader() && heard.term == raft_->term()) {
    const auto progress = raft_->progress().find({from});
    if (progress != raft_->progress().end()) {
      const consensus::Index match = progress->second.match();
      heard.acknowledged = {raft_->log().term_at(match), match};
    }
  }
  proto::PeerMessage message;
  *message.mutable_standing_answer() = standing_.answer(from, question, heard);
  send(from, message);
}

// Responses are not signed. A signature would not make a false one provable, because the accused voter cannot
// prove that it never sent a message.
void Replica::on_standing_answer(NodeNumber from, const proto::StandingAnswer& answer) {
  if (!is_voter(options_.self) || !is_voter(from)) return;
  const bool silenced = !standing_.kept().contradiction.empty();
  standing_.on_answer(from, answer, said());
  if (!silenced && !standing_.kept().contradiction.empty()) {
    keep_standing();
    effects_.alarms.push_back(
        fmt::format("this node lost durable state and can no longer vote ({}); replace it",
                    standing_.kept().contradiction));
  }
  judge_standing();
}

void Replica::keep_standing() {
  if (auto changed = standing_.take_changed()) effects_.standing = std::move(changed);
}

// Also of one that is to vote: whose disk has forgotten something must not be waited for.
void Replica::judge_standing() {
  if (!is_voter(options_.self)) return;
  const std::set<NodeNumber> all = voters();
  // A majority may have confirmed what this node remembers; another voter may know better.
  const bool some_are_silent = std::ranges::any_of(peers_, [this](const auto& peer) {
    return peers_.is_up(peer.first) && is_voter(peer.first) && !standing_.has_answered(peer.first);
  });
  standing_.settle(is_confirmed(), all.size() == 1, some_are_silent, now_ms_);
  const bool counts = standing_.word_counts();
  if (raft_ && raft_->in_doubt() == counts) raft_->set_in_doubt(!counts);
  if (counts) {
    // Also of one that has left: its word may be missing for the handover to those who stay.
    if (raft_ || learner_.is_complete()) apply_finality(finality_.begin_signing());
    return;
  }
  finality_.end_signing();
  if (!standing_.asks_again(now_ms_)) return;
  for (const NodeNumber voter : all) ask_for_standing(voter);
}

}  // namespace circula::node
