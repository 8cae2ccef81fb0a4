// What shows that a member broke the rules: found here, or brought by a peer.
#include "crypto/encoding.h"

#include <fmt/core.h>

#include "node/replica/invalid_block.h"
#include "node/replica/replica.h"

namespace circula::node {
namespace {

using ledger::EnvelopePtr;

constexpr std::uint64_t kEvidenceOfPeerMax = 256;  // brought by one peer in the life of this process

}  // namespace

// False when there is enough against its signer.
bool Replica::keep_evidence(proto::Evidence evidence) {
  if (!evidence_.admit(evidence)) return false;
  effects_.evidence.push_back(std::move(evidence));
  return true;
}

// Keeps what signatures alone prove, once.
bool Replica::report(const proto::Evidence& found) {
  std::optional<proto::Evidence> evidence = evidence_.judge(found);
  if (evidence) effects_.evidence.push_back(std::move(*evidence));
  return evidence.has_value();
}

// Two signed headers for one height and term.
void Replica::note_two_headers(const ledger::BlockFrame& known, const ledger::BlockFrame& other) {
  proto::Evidence evidence;
  evidence.set_kind("headers");
  evidence.set_signer(other.header.proposer);
  for (const ledger::BlockFrame* frame : {&known, &other})
    evidence.add_statements(frame->signed_header().SerializeAsString());
  if (!report(evidence)) return;
  tell_evidence(effects_.evidence.back());
}

// A cosigner names the block that it executed. When that is another one than here, it has been cheated or
// this node has: its signature is no lie, and does not count as one. True then.
bool Replica::names_other_block(NodeNumber cosigner, const proto::Cosigned& message) {
  const ledger::BlockFrame* ours = log_.header(message.height());
  if (ours == nullptr || message.header().empty()) return false;
  ledger::proto::BlockFrame theirs;
  theirs.set_header(message.header());
  theirs.set_signature(message.header_signature());
  const auto frame = ledger::decode_signed_header(theirs, genesis_.chain_id());
  const ledger::BlockHeader& known = ours->header;
  if (!frame || frame->hash == ours->hash || frame->header.height != known.height) return false;
  const bool is_one_place = frame->header.term == known.term && frame->header.proposer == known.proposer;
  // Until it is executed here, a block may give way to that of another leader.
  if ((known.height > log_.executed_height() && !is_one_place) || !is_signed_by_proposer(*frame, *members_))
    return false;
  if (is_one_place) note_two_headers(*ours, *frame);
  count_other_block(cosigner, *frame);
  return true;
}

// Who finds more voters on the other side than can be wrong must not go on, unless a quorum has made its own
// side final.
void Replica::count_other_block(NodeNumber cosigner, const ledger::BlockFrame& other) {
  const ledger::BlockHeader& theirs = other.header;
  const MemberLog::Configuration& voters = members_->cosigners(theirs.height);
  if (!ledger::is_voter(voters, cosigner)) return;
  if (dissent_.is_news_of(cosigner))
    effects_.alarms.push_back(fmt::format("node {} has executed a different block {}, proposed by node {}",
                                          cosigner, theirs.height, theirs.proposer));
  if (theirs.height <= finality_.newest().height) return;
  const std::size_t witnesses = dissent_.executed_by(cosigner, other);
  if (witnesses <= finality_.rules().may_be_wrong(voters)) return;
  effects_.stop = fmt::format("{} voters have executed a different block {}, proposed by node {}", witnesses,
                              theirs.height, theirs.proposer);
}

void Replica::tell_evidence(const proto::Evidence& evidence) {
  if (!EvidenceBook::may_travel(evidence)) return;
  proto::PeerMessage message;
  *message.mutable_evidence() = evidence;
  broadcast(message, Audience::kAll);
  evidence_.told(evidence, peers_.up());
}

void Replica::tell_missed_evidence(NodeNumber peer) {
  for (proto::Evidence& evidence : evidence_.tell_missed(peer)) {
    proto::PeerMessage message;
    *message.mutable_evidence() = std::move(evidence);
    send(peer, message);
  }
}

// Of a held block. Where its signature is not good, whoever sent it is to blame, and nobody else can tell.
void Replica::report_invalid_block(const ledger::Block& block, const ledger::ParentLink& parent,
                                   const ledger::Error& reason) {
  const std::uint64_t height = block.frame.header.height;
  const BlockPtr before = held_.before() ? held_.before() : height > 1 ? log_.block(height - 1) : nullptr;
  const bool header_shows = reason.code == ledger::Code::E_SIG ||
                            !ledger::check_header(block.frame, parent, members_->in_force(height));
  proto::Evidence evidence = invalid_block(block, before ? &before->frame : nullptr, reason,
                                           header_shows ? ShownBy::kHeader : ShownBy::kBodies);
  if (reason.code == ledger::Code::E_SIG) {
    evidence.set_signer(held_.source().node);
    keep_evidence(std::move(evidence));
  } else if (report(evidence)) {
    tell_evidence(effects_.evidence.back());
  } else if (!evidence_.has_invalid_block(block.frame.hash)) {
    keep_evidence(std::move(evidence));  // it shows nothing to others
  }
}

void Replica::on_evidence(NodeNumber from, const proto::Evidence& evidence) {
  PeerView& peer = peers_[from];
  if (evidence.statements_size() == 0 || peer.evidence >= kEvidenceOfPeerMax) return;
  ++peer.evidence;
  if (evidence.kind() == "cosignature") {
    proto::Cosigned statement;
    if (statement.ParseFromString(evidence.statements(0)))
      apply_finality(finality_.relayed(static_cast<NodeNumber>(evidence.signer()), statement));
  } else if (evidence.kind() == "checkpoint") {
    proto::FinalNote note;
    note.set_note(evidence.statements(0));
    apply_finality(finality_.final_note(note));
  } else if (EvidenceBook::may_travel(evidence) && report(evidence) &&
             evidence.ByteSizeLong() <= EvidenceBook::kPassedOnBytesMax) {
    tell_evidence(effects_.evidence.back());
  }
}

// The envelope that has waited longest here: whether the leader will order it, and whether it did. Who
// executes old blocks learns nothing of that from them.
void Replica::watch_leader() {
  const CensorshipWatch::Leader now{leader() == options_.self || is_far_behind() ? NodeNumber{0} : leader(),
                                    raft_ ? raft_->term().value : 0};
  const std::optional<Digest> asks = censorship_.look(pool_, now, now_ms_);
  if (asks) {
    proto::PeerMessage message;
    message.mutable_acknowledgement_request()->set_body(std::string(asks->text()));
    send(now.node, message);
  }
  const auto finding = censorship_.take_finding();
  if (!finding) return;
  if (!finding->evidence) {
    effects_.alarms.push_back(finding->alarm);
    return;
  }
  censorship_.convicted();
  if (report(*finding->evidence)) tell_evidence(effects_.evidence.back());
}

void Replica::on_acknowledgement_request(NodeNumber from, const proto::AcknowledgementRequest& request) {
  constexpr std::uint64_t kIntervalMs = 500;  // an honest node asks once a second
  if (request.body().size() != Digest::kSize || !is_leader() || !peers_[from].may_be_served(now_ms_)) return;
  if (now_ms_ < std::exchange(peers_[from].acknowledgement_at_ms, now_ms_) + kIntervalMs) return;
  const Digest hash = Digest::from(crypto::as_bytes(request.body()));
  const EnvelopePtr envelope = pool_.find(hash);
  if (envelope == nullptr) {
    proto::Announcement announcement;
    announcement.add_hashes(request.body());
    on_announcement(from, announcement);
    return;
  }
  const bool certain = log_.tip().term == raft_->term().value && members_->votes(options_.self) &&
                       envelope->latest_created_at_ms() <= log_.tip().time_ms &&
                       pool_.is_first_of_intent(*envelope) && log_.has_all_waiting() &&
                       log_.height_of(envelope->id()) == 0 && !was_executed(envelope->id()) &&
                       is_near_front(pool_, hash);
  // An acknowledged envelope is exempt from pacing, so a payer's rest must end first.
  if (!certain || !pacing_.may_list(pool_.share_of(hash)->payer, 0, envelope->records().size(), now_ms_))
    return;
  pool_.set_acknowledged(hash);
  proto::PeerMessage answer;
  *answer.mutable_acknowledgement() =
      acknowledge(*envelope, log_.tip().term, log_.tip().height, genesis_.chain_id(), *options_.node_key);
  send(from, answer);
}

void Replica::on_acknowledgement(NodeNumber from, const proto::Acknowledgement& acknowledgement) {
  const MemberLog::Member* member = members_->member(from);
  if (from == leader() && member != nullptr &&
      acknowledgement.height() <= log_.tip().height + HeldBlocks::kBlocksMax &&
      is_signed_by(*member, acknowledgement, genesis_.chain_id()))
    censorship_.acknowledged(acknowledgement, pool_, now_ms_);
}

}  // namespace circula::node
