// What a replica does not take from a leader, what it keeps as evidence of that, and when it is itself the
// one that differs.
#include "node/replica/replica.h"

#include <fmt/core.h>

namespace circula::node {
namespace {

using consensus::Index;
using consensus::Term;

std::string refuses_final_block(std::uint64_t height) {
  return fmt::format(
      "block {} is final, but this node considers it invalid: its validation differs from the quorum's",
      height);
}

}  // namespace

// Validity is a function of the block's bytes, its parent and the configuration.
bool Replica::judge_held(const ledger::Block& block, const ledger::ParentLink& parent) {
  const bool is_final = held_.source().is_proven;
  if (!is_signed_by_proposer(block.frame, *members_)) {
    // The hash does not cover the signature, so whoever sent a final block may have altered that.
    if (is_final) {
      leave_held();
    } else {
      refuse_held(block, parent,
                  ledger::error(ledger::Code::E_SIG, "the proposer's signature does not verify"));
    }
    return false;
  }
  if (block.frame.header.parent != parent.hash) {
    // The parent has this term and height in both logs, so its proposer signed two. Who leads now need not be
    // that one.
    leave_held();
    return false;
  }
  const auto valid = ledger::check_block(block, parent, genesis_.message().clock(),
                                         members_->in_force(block.frame.header.height));
  if (valid) return true;
  if (is_final) effects_.stop = refuses_final_block(block.frame.header.height);
  refuse_held(block, parent, valid.error());
  return false;
}

void Replica::refuse_held(const ledger::Block& block, const ledger::ParentLink& parent,
                          const ledger::Error& reason) {
  report_invalid_block(block, parent, reason);
  dissent_.refuse(block.frame, held_.source().node);
  leave_held();
}

// Who offers these blocks is not followed with them.
void Replica::leave_held() {
  if (raft_ && !held_.source().is_proven) {
    refuse_leader(held_.source().node, held_.source().term);
  } else {
    forget_held();
    pull_.leave_peer();
  }
}

void Replica::refuse_leader(NodeNumber leader, Term term) {
  forget_held();
  raft_->refuse({leader}, term);
  pump();
  // Whether the others have made it final all the same: no block, but the note.
  proto::PeerMessage message;
  message.mutable_block_request()->set_from(UINT64_MAX);
  message.mutable_block_request()->set_final_height(finality_.newest().height);
  broadcast(message, Audience::kVoters);
  watch_refused();
}

// A block that was refused here, that leaders other than one have in their logs, and at whose height a quorum
// has gone on: this node's rule differs from the quorum's. One leader's word is not enough for it, nor two
// leaders' without the quorum's.
void Replica::watch_refused() {
  if (raft_ && finality_.known_final_size() > log_.executed_size() &&
      dissent_.refuses_next(log_.executed_height()))
    effects_.stop = refuses_final_block(log_.executed_height() + 1);
}

// The core takes equal places for equal blocks; a leader that signed two for one place has given this node
// the other one. What follows cannot stand on it.
bool Replica::holds_other_than(const std::vector<BlockPtr>& proven) {
  for (const BlockPtr& block : proven) {
    const ledger::BlockHeader& header = block->frame.header;
    if (!raft_->log().holds({Term{header.term}, Index{header.height}})) return false;
    const BlockPtr ours = log_.block(header.height);
    if (ours == nullptr || ours->frame.hash == block->frame.hash) continue;
    note_two_headers(ours->frame, block->frame);
    effects_.stop = fmt::format("node {} sent this node a block {} that differs from the final one",
                                header.proposer, header.height);
    return true;
  }
  return false;
}

}  // namespace circula::node
