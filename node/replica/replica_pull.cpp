// Blocks that a node pulls: a learner always, a voter that hears no leader. Any one peer may lie, so nothing
// of it executes before it is proven to be final (node/finality/block_proof.h).
#include "node/finality/block_proof.h"
#include "node/finality/peer_message.h"
#include "node/replica/replica.h"

namespace circula::node {
namespace {

using ledger::EnvelopePtr;

constexpr std::uint64_t kLearnerAheadMax = 128;  // blocks in memory that wait for execution, or a proof

}  // namespace

// Of a block that is held already only the envelopes are wanted: which block stands where is settled.
void Replica::take_envelopes_of(const proto::Blocks& message, NodeNumber from) {
  for (const ledger::proto::StoredBlock& stored : message.blocks()) {
    for (const std::string& bytes : stored.bodies()) {
      auto envelope = read_envelope(bytes, genesis_.chain_id());
      if (envelope && exchange_.needs((*envelope)->body_hash())) take_envelope(*envelope, from);
    }
  }
}

// One that was away while others came to vote may not even know the leader. It takes what is final from whom
// it knows, as a learner does.
bool Replica::hears_no_leader() const {
  return raft_ && !raft_->is_leader() && pull_.has_lost_leader(now_ms_);
}

// Every peer answers a pull, also on an idle chain.
bool Replica::is_isolated() const {
  if (raft_ || has_left()) return false;
  return peers_.next(0) == 0 || pull_.voter_silent_ms(now_ms_) >= BlockPull::kIsolatedMs;
}

void Replica::pull_blocks() {
  // It can begin to vote when nothing is being written.
  if (!raft_ && is_voter(options_.self) && learner_.is_writing()) return;
  // Below the disk's reserve nothing is appended.
  if (held_.any() || read_only_ || !pull_.is_due(now_ms_)) return;
  const NodeNumber to = pull_.ask(peers_, now_ms_);
  if (to == 0) return;
  proto::PeerMessage message;
  proto::BlockRequest& request = *message.mutable_block_request();
  const std::uint64_t last = raft_ ? log_.executed_height() : log_.tip().height;
  // Far ahead of what is executed only a proof is of use.
  const bool far_ahead = last >= log_.executed_height() + kLearnerAheadMax;
  request.set_from(far_ahead ? UINT64_MAX : last + 1);
  request.set_final_height(finality_.newest().height);
  if (last > learner_.proven_height()) request.set_unproven(last);
  send(to, message);
}

// The final block that a peer's proof shows.
std::optional<ledger::BlockEntry> Replica::check_proof(const proto::BlockProof& proof) {
  proto::FinalNote note;
  note.set_note(proof.note());
  apply_finality(finality_.final_note(note));
  auto checkpoint = finality_.good_checkpoint(proof.note());
  if (!checkpoint) checkpoint = checkpoint_by_members(genesis_, proof, recoveries_);
  return checkpoint ? proven_entry(proof, *checkpoint) : std::nullopt;
}

// False when a learner's log has another block there: then somebody has lied to it.
bool Replica::settle_proof(const ledger::BlockEntry& block) {
  if (raft_ || block.height <= learner_.proven_height() || block.height > log_.tip().height) return true;
  const auto ours = log_.link(block.height);
  if (!ours || ours->hash != block.block_hash) return false;
  learner_.prove(block.height);
  commit_as_learner();
  return true;
}

// The next peer in turn says what follows on what is proven.
void Replica::leave_liar() {
  drop_unproven();
  pull_.leave_peer();
}

void Replica::drop_unproven() {
  const auto last = log_.link(learner_.proven_height());
  if (raft_ || !last || log_.tip().height <= learner_.proven_height()) return;
  log_.truncate_after(*last, [this](const ledger::Block& gone) { reopen(gone); });
  members_->truncate_from(last->height + 1);
  learner_.drop_unproven();
  effects_.writes.push_back({learner_.begin_write(*last), last->height + 1, {}});
}

void Replica::on_blocks(NodeNumber from, const proto::Blocks& message) {
  hear_whether_final(message);
  pull_.heard_of_voter(from, message.voter_silent_ms());
  if (held_.any() || (raft_ && !hears_no_leader())) {
    take_envelopes_of(message, from);
    return;
  }
  if (!pull_.take_answer(from)) return;
  const auto proven = message.has_proof() ? check_proof(message.proof()) : std::nullopt;
  if (proven && !settle_proof(*proven)) return leave_liar();
  auto parent = log_.link(raft_ ? log_.executed_height() : log_.tip().height);
  if (!parent) return;
  const consensus::EntryId prev{{parent->term}, {parent->height}};
  std::vector<ledger::BlockFrame> frames;
  std::uint64_t proven_to = 0;
  std::vector<EnvelopePtr> envelopes;
  for (const ledger::proto::StoredBlock& stored : message.blocks()) {
    auto frame = ledger::decode_frame(stored.frame(), genesis_.chain_id());
    if (frame && frames.empty() && frame->header.height <= parent->height) {
      pull_.turn_to_next(peers_);  // late, and no lie; but nothing to wait for either
      return;
    }
    if (!frame || frame->header.height != parent->height + 1 || frame->header.parent != parent->hash)
      return leave_liar();
    parent = link_to(*frame);
    if (proven && proven->height == parent->height) {
      if (proven->block_hash != parent->hash) return leave_liar();
      proven_to = parent->height;
    }
    for (const std::string& bytes : stored.bodies()) {
      auto envelope = read_envelope(bytes, genesis_.chain_id());
      if (!envelope) return leave_liar();
      envelopes.push_back(std::move(*envelope));
    }
    frames.push_back(std::move(*frame));
  }
  // An honest peer proves all that it sends a learner, and a voter gets the rest from its leader.
  while (!frames.empty() && frames.back().header.height > proven_to) {
    (void)waits_for_operator(frames.back());  // who has not accepted a recovery hears of it here
    frames.pop_back();
  }
  if (frames.empty()) {
    pull_.got_none(peers_);
    return;
  }
  pull_.got_blocks();
  std::set<Digest> listed;
  held_.begin({.node = from, .is_proven = true}, prev);
  for (ledger::BlockFrame& frame : frames) {
    if (held_.is_full()) break;
    listed.insert(frame.body_hashes.begin(), frame.body_hashes.end());
    held_.add(std::move(frame), 0);
  }
  for (const EnvelopePtr& envelope : envelopes) {
    if (!listed.contains(envelope->body_hash()) || find_envelope(envelope->body_hash()) != nullptr) continue;
    exchange_.need(envelope->body_hash(), from);
    verify_envelope(envelope, from);
  }
  advance_held();
}

}  // namespace circula::node
