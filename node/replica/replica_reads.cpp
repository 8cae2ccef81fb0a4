// Linearizable reads, of this node and on behalf of learners (relayed_reads.h).
#include <set>
#include <tuple>

#include "node/replica/replica.h"

namespace circula::node {

bool Replica::ask_for_latest(std::uint64_t token) {
  const bool has_started = start_read(token, options_.self);
  pump();
  return has_started;
}

// A learner asks a voter, because an import needs both views and a linearizable read, and voters may run
// without views. A dishonest voter can make that read stale.
bool Replica::start_read(std::uint64_t token, NodeNumber asker) {
  if (raft_) return raft_->read_index(token) == consensus::ReadResult::kPending;
  const NodeNumber peer = peer_for_reads(asker);
  const auto id = peer == 0 ? std::nullopt : sent_reads_.add({peer, token, now_ms_});
  if (!id) return false;
  proto::PeerMessage message;
  message.mutable_latest_request()->set_id(*id);
  send(peer, message);
  return true;
}

NodeNumber Replica::newest_proposer() const {
  const BlockLog::Window& blocks = log_.in_memory();
  return blocks.empty() ? NodeNumber{0} : blocks.rbegin()->second->frame.header.proposer;
}

// Prefers the likely leader, which a read must trust in any case. Peers that fail reads are tried in turn, and learners
// only if no voter is connected. Another node's read is not passed to a failing learner, so it cannot keep circling.
// 0: no suitable peer is connected.
NodeNumber Replica::peer_for_reads(NodeNumber asker) const {
  std::set<std::tuple<bool, std::uint64_t, bool, NodeNumber>> ranked;
  for (const auto& [peer, view] : peers_) {
    if (!peers_.is_up(peer) || peer == asker || members_->member(peer) == nullptr) continue;
    const bool is_learner = !members_->votes(peer);
    if (is_learner && asker != options_.self && view.read_failed_ms != 0) continue;
    ranked.emplace(is_learner, view.read_failed_ms, peer != newest_proposer(), peer);
  }
  return ranked.empty() ? NodeNumber{0} : std::get<3>(*ranked.begin());
}

void Replica::on_latest_request(NodeNumber from, const proto::LatestRequest& request) {
  const RelayedReads::Read read{from, request.id(), now_ms_};
  const auto id = received_reads_.add(read);
  if (!id) return send_latest(read, 0);
  if (!start_read(*id, from)) finish_read({*id, std::nullopt});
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
  if (const auto read = sent_reads_.take(response.id(), from)) finish_relayed_read(*read, response.height());
}

void Replica::finish_relayed_read(const RelayedReads::Read& read, std::uint64_t height) {
  peers_[read.peer].read_failed_ms = height == 0 ? now_ms_ : 0;
  finish_read({read.token, height == 0 ? std::nullopt : std::optional(consensus::Index{height})});
}

void Replica::expire_reads() {
  while (const auto read = sent_reads_.take_expired(now_ms_)) finish_relayed_read(*read, 0);
  while (const auto read = received_reads_.take_expired(now_ms_)) send_latest(*read, 0);
}

}  // namespace circula::node
