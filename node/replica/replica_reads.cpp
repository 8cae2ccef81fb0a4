// Linearizable reads, of this node and on behalf of learners (relayed_reads.h).
#include "node/finality/peer_message.h"
#include "node/replica/replica.h"

namespace circula::node {

bool Replica::ask_for_latest(std::uint64_t token) {
  if (raft_) {
    if (raft_->read_index(token) != consensus::ReadResult::kPending) return false;
    pump();
    return true;
  }
  const NodeNumber voter = voter_for_reads();
  const auto id = voter == 0 ? std::nullopt : sent_reads_.add({voter, token, now_ms_});
  if (!id) return false;
  proto::PeerMessage message;
  message.mutable_latest_request()->set_id(*id);
  send(voter, message);
  return true;
}

NodeNumber Replica::newest_proposer() const {
  const BlockLog::Window& blocks = log_.in_memory();
  return blocks.empty() ? NodeNumber{0} : blocks.rbegin()->second->frame.header.proposer;
}

// Prefers the likely leader, which a read must trust in any case. 0: no suitable voter is connected.
NodeNumber Replica::voter_for_reads() const {
  NodeNumber chosen = 0;
  for (const auto& [peer, view] : peers_) {
    if (!peers_.is_up(peer) || view.messages < kRelayedReadsVersion || !members_->votes(peer)) continue;
    if (chosen == 0 || peer == newest_proposer()) chosen = peer;
  }
  return chosen;
}

void Replica::on_latest_request(NodeNumber from, const proto::LatestRequest& request) {
  const RelayedReads::Read read{from, request.id(), now_ms_};
  const auto id = raft_ ? received_reads_.add(read) : std::nullopt;
  if (!id) return send_latest(read, 0);
  if (raft_->read_index(*id) != consensus::ReadResult::kPending) finish_read({*id, std::nullopt});
}

void Replica::finish_read(const consensus::ReadOutcome& outcome) {
  if (!RelayedReads::is_id(outcome.context)) return effects_.reads.push_back(outcome);
  if (const auto read = received_reads_.take(outcome.context))
    send_latest(*read, outcome.index ? outcome.index->value : 0);
}

void Replica::send_latest(const RelayedReads::Read& read, std::uint64_t height) {
  proto::PeerMessage message;
  message.mutable_latest_response()->set_id(read.token);
  message.mutable_latest_response()->set_height(height);
  send(read.peer, message);
}

void Replica::on_latest_response(NodeNumber from, const proto::LatestResponse& response) {
  const auto read = sent_reads_.take(response.id(), from);
  if (!read) return;
  const consensus::Index index{response.height()};
  effects_.reads.push_back({read->token, index.value == 0 ? std::nullopt : std::optional(index)});
}

void Replica::expire_reads() {
  while (const auto read = sent_reads_.take_expired(now_ms_))
    effects_.reads.push_back({read->token, std::nullopt});
  while (const auto read = received_reads_.take_expired(now_ms_)) send_latest(*read, 0);
}

}  // namespace circula::node
