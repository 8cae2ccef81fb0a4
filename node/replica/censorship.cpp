#include "node/replica/censorship.h"

#include <fmt/core.h>

#include <algorithm>

#include "crypto/encoding.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;

constexpr std::size_t kPassedOverMax = 64;

// What the leader signs:
//   "circula/v1/acknowledgement\n" || chain_id || term u64 || height u64 || body[32] || created u64 ||
//   expires u64
Bytes acknowledgement_statement(const proto::Acknowledgement& of, const Digest& chain_id) {
  Bytes rest;
  crypto::put_u64be(rest, of.term());
  crypto::put_u64be(rest, of.height());
  crypto::put_bytes(rest, crypto::as_bytes(of.body()));
  crypto::put_u64be(rest, of.created_at_ms());
  crypto::put_u64be(rest, of.expires_at_ms());
  return ledger::statement(ledger::kAcknowledgementContext, chain_id, rest);
}

std::uint64_t latest_expiry_ms(const ledger::Envelope& envelope) {
  std::uint64_t latest = 0;
  for (const ledger::SignedRecord& record : envelope.records())
    latest = std::max(latest, record.fields.expires_at_ms());
  return latest;
}

bool is_signed_with(const MemberLog::Member& member, ByteView message, ByteView signature) {
  if (signature.size() != crypto::Signature::kSize) return false;
  const crypto::VerifyJob job{crypto::PublicKey::from(crypto::as_bytes(member.node_key())), message,
                              crypto::Signature::from(signature)};
  return crypto::verify_batch({&job, 1}).front();
}

}  // namespace

std::optional<Digest> CensorshipWatch::look(const RecordPool& pool, const Leader& leader,
                                            std::uint64_t now_ms) {
  if (leader != leader_) {
    leader_ = leader;
    convicted_ = alarmed_ = false;
    passed_over_.clear();
    if (watched_) watched_ = Watched{{watched_->hash, watched_->since_ms}};
  }
  if (watched_ && pool.find(watched_->hash) == nullptr) watched_.reset();
  if (watched_) judge(now_ms);
  choose(pool, now_ms);
  if (!watched_ || convicted_ || leader_.node == 0 || now_ms < watched_->since_ms + kAskAfterMs ||
      watched_->acknowledged_ms) {
    return std::nullopt;
  }
  if (!watched_->asked_ms) watched_->asked_ms = now_ms;
  return watched_->hash;
}

void CensorshipWatch::choose(const RecordPool& pool, std::uint64_t now_ms) {
  std::erase_if(passed_over_, [&](const Digest& hash) { return pool.find(hash) == nullptr; });
  const std::optional<Seen> oldest_before = std::exchange(oldest_, std::nullopt);
  pool.visit([&](const ledger::EnvelopePtr& envelope) {
    const Digest& hash = envelope->body_hash();
    if (!oldest_) oldest_ = oldest_before && oldest_before->hash == hash ? oldest_before : Seen{hash, now_ms};
    if (!watched_ && !passed_over_.contains(hash)) watched_ = Watched{{hash, now_ms}};
    return !watched_;
  });
}

// A hundred blocks and ten seconds without it.
void CensorshipWatch::judge(std::uint64_t now_ms) {
  const std::optional<std::uint64_t> since =
      watched_->acknowledged_ms ? watched_->acknowledged_ms : watched_->asked_ms;
  if (convicted_ || !since || now_ms < *since + kPatienceMs || watched_->blocks < kBlocks) return;
  const proto::Acknowledgement& acknowledgement = watched_->acknowledgement;
  if (watched_->acknowledged_ms && acknowledgement.expires_at_ms() > watched_->frames.back().header.time_ms) {
    proto::Evidence evidence;
    evidence.set_kind("censorship");
    evidence.set_signer(leader_.node);
    evidence.add_statements(acknowledgement.SerializeAsString());
    for (const ledger::BlockFrame& frame : watched_->frames)
      evidence.add_statements(frame.message().SerializeAsString());
    finding_ = Finding{std::move(evidence), {}};
  } else if (!watched_->acknowledged_ms && !alarmed_) {
    finding_ = Finding{std::nullopt,
                       fmt::format("the leader, node {}, has ordered {} blocks without the pending envelope "
                                   "with body {}, and does not acknowledge it",
                                   leader_.node, watched_->blocks, crypto::to_hex(watched_->hash.view()))};
    alarmed_ = true;
  }
  // Others may wait that the leader does say something about.
  if (passed_over_.size() < kPassedOverMax) passed_over_.insert(watched_->hash);
  watched_.reset();
}

void CensorshipWatch::acknowledged(const proto::Acknowledgement& acknowledgement, const RecordPool& pool,
                                   std::uint64_t now_ms) {
  if (!watched_ || !watched_->asked_ms || watched_->acknowledged_ms ||
      acknowledgement.term() != leader_.term || acknowledgement.body() != watched_->hash.text()) {
    return;
  }
  // With other dates it would prove nothing.
  const ledger::EnvelopePtr envelope = pool.find(watched_->hash);
  if (envelope == nullptr || acknowledgement.created_at_ms() != envelope->latest_created_at_ms() ||
      acknowledgement.expires_at_ms() != latest_expiry_ms(*envelope))
    return;
  std::deque<ledger::BlockFrame>& frames = watched_->frames;
  while (!frames.empty() && frames.front().header.height <= acknowledgement.height()) frames.pop_front();
  // Blocks after it would be missing from the evidence. The next answer will do.
  const std::uint64_t first = frames.empty() ? executed_ + 1 : frames.front().header.height;
  if (frames.empty() ? acknowledgement.height() + 1 < first : acknowledgement.height() + 1 != first) return;
  watched_->blocks = static_cast<std::size_t>(std::ranges::count_if(
      frames, [](const auto& frame) { return frame.header.kind == ledger::BlockKind::kRecords; }));
  watched_->acknowledgement = acknowledgement;
  watched_->acknowledged_ms = now_ms;
}

void CensorshipWatch::executed(const ledger::BlockFrame& frame) {
  executed_ = frame.header.height;
  if (!watched_ || !watched_->asked_ms) return;
  const bool acknowledged = watched_->acknowledged_ms.has_value();
  if (acknowledged &&
      (watched_->blocks >= kBlocks || frame.header.height <= watched_->acknowledgement.height()))
    return;
  if (watched_->frames.size() >= kFramesMax) watched_->frames.pop_front();
  watched_->frames.push_back(frame);
  if (frame.header.kind == ledger::BlockKind::kRecords) ++watched_->blocks;
}

bool is_near_front(const RecordPool& pool, const Digest& hash) {
  // A block that has no room for one more envelope holds more than half of what it may.
  static_assert(2 * ledger::kEnvelopeBytesMax <= ledger::kBlockBytesMax &&
                2 * ledger::kEnvelopeRecordsMax <= ledger::kBlockRecordsMax);
  std::size_t bytes = 0;
  std::size_t records = 0;
  bool found = false;
  pool.visit([&](const ledger::EnvelopePtr& one) {
    found = one->body_hash() == hash;
    bytes += one->bytes().size();
    records += one->records().size();
    return !found;
  });
  const std::size_t blocks = bytes / (ledger::kBlockBytesMax / 2) + records / (ledger::kBlockRecordsMax / 2);
  return found && blocks < CensorshipWatch::kBlocks;
}

proto::Acknowledgement acknowledge(const ledger::Envelope& envelope, std::uint64_t term, std::uint64_t height,
                                   const Digest& chain_id, const crypto::SigningKey& node_key) {
  proto::Acknowledgement made;
  made.set_term(term);
  made.set_height(height);
  made.set_body(std::string(envelope.body_hash().text()));
  made.set_created_at_ms(envelope.latest_created_at_ms());
  made.set_expires_at_ms(latest_expiry_ms(envelope));
  made.set_signature(std::string(node_key.sign(acknowledgement_statement(made, chain_id)).text()));
  return made;
}

bool is_signed_by(const MemberLog::Member& leader, const proto::Acknowledgement& acknowledgement,
                  const Digest& chain_id) {
  return acknowledgement.body().size() == Digest::kSize &&
         is_signed_with(leader, acknowledgement_statement(acknowledgement, chain_id),
                        crypto::as_bytes(acknowledgement.signature()));
}

ledger::Result<UserMessage> check_censorship(const proto::Evidence& evidence, const Digest& chain_id,
                                             const MemberLog& members) {
  const auto nothing = [](const char* why) { return error(Code::E_PROOF, why); };
  const MemberLog::Member* leader = members.member(static_cast<NodeNumber>(evidence.signer()));
  proto::Acknowledgement acknowledged;
  if (leader == nullptr || leader->node_id() != evidence.signer() || evidence.statements().empty() ||
      !acknowledged.ParseFromString(evidence.statements(0)) ||
      !is_signed_by(*leader, acknowledged, chain_id)) {
    return nothing("the evidence contains no acknowledgement signed by a member");
  }
  const Digest hash = Digest::from(crypto::as_bytes(acknowledged.body()));
  std::optional<Digest> parent;
  std::uint64_t height = acknowledged.height();
  std::size_t blocks = 0;
  for (int at = 1; at < evidence.statements_size(); ++at) {
    ledger::proto::BlockFrame message;
    if (!message.ParseFromString(evidence.statements(at))) return nothing("cannot parse a block");
    const auto frame = ledger::decode_frame(message, chain_id);
    if (!frame) return frame.error();
    const ledger::BlockHeader& header = frame->header;
    if (header.height != ++height || header.term != acknowledged.term() ||
        header.proposer != leader->node_id() || (parent && header.parent != *parent)) {
      return nothing("the blocks are not consecutive blocks of that leader and term");
    }
    if (!is_signed_with(*leader, frame->header_bytes, frame->signature.view()))
      return nothing("a block is not signed by the leader");
    if (header.time_ms < acknowledged.created_at_ms() || header.time_ms >= acknowledged.expires_at_ms())
      return nothing("a block's time is outside the envelope's lifetime");
    if (std::ranges::find(frame->body_hashes, hash) != frame->body_hashes.end())
      return nothing("the body was ordered");
    if (header.kind == ledger::BlockKind::kRecords) ++blocks;
    parent = frame->hash;
  }
  if (blocks < CensorshipWatch::kBlocks)
    return nothing("too few blocks omit the envelope to prove censorship");
  return UserMessage("acknowledged the body {} and left it out of the next {} blocks of term {}",
                     crypto::to_hex(hash.view()), blocks, acknowledged.term());
}

}  // namespace circula::node
