// Envelopes and blocks between peers: an envelope is pushed to all voters at once and announced to learners;
// whoever lacks one asks for it; who pulls blocks (replica_pull.cpp) is served.
#include <algorithm>

#include "crypto/encoding.h"
#include "node/finality/peer_message.h"
#include "node/replica/replica.h"

namespace circula::node {
namespace {

using ledger::EnvelopePtr;

constexpr std::uint64_t kBlocksMax = 1'024;                // that are served at once
constexpr std::size_t kMessageBytesMax = 2 * 1024 * 1024;  // of payload; a frame takes 4 MiB
constexpr std::size_t kReplyBytesMax = 8 * 1024 * 1024;    // half of a peer's send queue
constexpr std::size_t kHashesMax = 65'536;                 // 2 MiB of hashes
constexpr std::size_t kProofCost = 256 * 1024;             // reading it takes as long as so many bytes

}  // namespace

void Replica::on_bodies(NodeNumber from, const proto::Bodies& message) {
  cosigning_.heard_peer(message.without_hurry() ? Hurry::kNone : Hurry::kForFinality, now_ms_);
  for (const std::string& bytes : message.bodies()) {
    if (!peers_[from].score.is_heard(now_ms_) && exchange_.needed() == 0) return;
    auto envelope = read_envelope(bytes, genesis_.chain_id());
    envelope ? take_envelope(*envelope, from) : count_failure(from);
  }
}

void Replica::on_announcement(NodeNumber from, const proto::Announcement& message) {
  if (!peers_[from].score.is_heard(now_ms_)) return;
  for (const std::string& hash : message.hashes()) {
    if (hash.size() != Digest::kSize) return;
    const Digest wanted = Digest::from(crypto::as_bytes(hash));
    if (find_envelope(wanted) == nullptr && !log_.lists(wanted) && !verifying_.contains(wanted)) {
      exchange_.announced(wanted, from);
    }
  }
}

void Replica::on_body_request(NodeNumber from, const proto::BodyRequest& message) {
  if (!peers_[from].may_be_served(now_ms_)) return;
  proto::PeerMessage reply = empty_bodies();
  std::size_t bytes = 0;
  std::size_t bytes_total = 0;
  const auto add = [&](const EnvelopePtr& envelope) {
    if (bytes_total + envelope->bytes().size() > kReplyBytesMax) return;  // the rest is asked for again
    bytes_total += envelope->bytes().size();
    if (bytes + envelope->bytes().size() > kMessageBytesMax) {
      send(from, reply);
      reply = empty_bodies();
      bytes = 0;
    }
    reply.mutable_bodies()->add_bodies(std::string(crypto::as_text(envelope->bytes())));
    bytes += envelope->bytes().size();
  };
  std::set<Digest> missing;
  for (const std::string& hash : message.hashes()) {
    if (hash.size() != Digest::kSize || missing.size() >= kHashesMax) return;
    missing.insert(Digest::from(crypto::as_bytes(hash)));
  }
  std::erase_if(missing, [&](const Digest& hash) {
    const EnvelopePtr envelope = find_envelope(hash);
    if (envelope != nullptr) add(envelope);
    return envelope != nullptr;
  });
  constexpr std::size_t kSearchCost = 16;  // for each envelope that is looked at
  const auto search = [&](const BlockPtr& block) {
    peers_[from].served_bytes += kSearchCost * block->bodies.size();
    for (const EnvelopePtr& envelope : block->bodies) {
      if (missing.erase(envelope->body_hash()) > 0) add(envelope);
    }
  };
  for (const auto& [height, block] : log_.in_memory()) {
    if (missing.empty()) break;
    search(block);
  }
  if (!reply.bodies().bodies().empty()) send(from, reply);
  peers_[from].served_bytes += bytes_total;
}

void Replica::request_envelopes() {
  for (const auto& [peer, hashes] : exchange_.due(now_ms_, peers_.up())) {
    proto::PeerMessage message;
    for (const Digest& hash : hashes) {
      if (verifying_.contains(hash)) continue;
      if (static_cast<std::size_t>(message.body_request().hashes_size()) >= kHashesMax) break;
      message.mutable_body_request()->add_hashes(std::string(hash.text()));
    }
    if (message.has_body_request()) send(peer, message);
  }
}

proto::PeerMessage Replica::empty_bodies() const {
  proto::PeerMessage message;
  message.mutable_bodies()->set_without_hurry(cosigning_.of_clients(now_ms_) == Hurry::kNone);
  return message;
}

void Replica::flush_gossip() {
  if (to_gossip_.empty()) return;
  proto::PeerMessage envelopes = empty_bodies();
  proto::PeerMessage announcement;
  std::size_t bytes = 0;
  for (const EnvelopePtr& envelope : to_gossip_) {
    if (bytes + envelope->bytes().size() > kMessageBytesMax) {
      broadcast(envelopes, Audience::kVoters);
      envelopes = empty_bodies();
      bytes = 0;
    }
    envelopes.mutable_bodies()->add_bodies(std::string(crypto::as_text(envelope->bytes())));
    announcement.mutable_announcement()->add_hashes(std::string(envelope->body_hash().text()));
    bytes += envelope->bytes().size();
  }
  broadcast(envelopes, Audience::kVoters);
  broadcast(announcement, Audience::kLearners);
  to_gossip_.clear();
}

// The oldest first.
void Replica::announce_pool(NodeNumber to, int hashes_max) {
  proto::PeerMessage message;
  pool_.visit([&](const EnvelopePtr& envelope) {
    message.mutable_announcement()->add_hashes(std::string(envelope->body_hash().text()));
    return message.announcement().hashes_size() < hashes_max;
  });
  if (message.has_announcement()) send(to, message);
}

// What the leader had no room for when it came, nobody else would send it again.
void Replica::remind_leader() {
  constexpr int kRemindedMax = 4'096;  // of the oldest: more than is ordered until the next time
  if (censorship_.longest_wait_ms(now_ms_) < CensorshipWatch::kAskAfterMs) return;
  // Without a leader, or as a learner, whoever is next.
  const NodeNumber to = leader() != 0 ? leader() : reminded_ = peers_.next(reminded_);
  if (to != 0 && to != options_.self) announce_pool(to, kRemindedMax);
}

void Replica::on_block_request(NodeNumber from, const proto::BlockRequest& message) {
  if (message.from() == 0 || !peers_[from].may_be_served(now_ms_)) return;
  FinalCheckpoint covering = finality_.next_for(message.final_height());
  std::uint64_t last = log_.committed_height();
  if (const std::uint64_t removal = removal_height(from); removal != 0) {
    // Its key may have been stolen, so it cannot read the history either.
    if (removal > kBlocksMax && message.from() <= removal - kBlocksMax) return;
    last = std::min(last, removal);
    const FinalCheckpoint& first = peers_[from].removal;
    if (first.height != 0 && first.height < covering.height) covering = first;
  }
  // A voter may lack envelopes of a block that is committed; nobody else can do anything with one that is not
  // final.
  const std::uint64_t up_to = is_voter(from) ? last : std::min(last, covering.height);
  proto::PeerMessage reply;
  reply.mutable_blocks()->set_committed(last);
  if (!raft_) reply.mutable_blocks()->set_voter_silent_ms(pull_.voter_silent_ms(now_ms_));
  std::size_t bytes = 0;
  std::uint64_t height = message.from();
  for (; height <= up_to && bytes < kMessageBytesMax / 2 && height < message.from() + kBlocksMax; ++height) {
    const BlockPtr block = log_.block(height);
    if (block == nullptr) break;
    auto& stored = *reply.mutable_blocks()->add_blocks();
    *stored.mutable_frame() = block->frame.message();
    for (const EnvelopePtr& envelope : block->bodies) {
      stored.add_bodies(std::string(crypto::as_text(envelope->bytes())));
      bytes += envelope->bytes().size();
    }
    bytes += block->frame.header_bytes.size() + block->frame.body_hashes.size() * Digest::kSize;
  }
  std::size_t proof_cost = 0;
  const std::uint64_t newest = reply.blocks().blocks().empty() ? message.unproven() : height - 1;
  if (const proto::BlockProof* proof =
          proof_for(std::min({newest, last, covering.height}), covering, proof_cost))
    *reply.mutable_blocks()->mutable_proof() = *proof;
  peers_[from].served_bytes += proof_cost + send(from, reply);
  if (covering.height > message.final_height()) send_final_note(from, covering);
}

// Learners ask for the same newest blocks.
const proto::BlockProof* Replica::proof_for(std::uint64_t height, const FinalCheckpoint& covering,
                                            std::size_t& cost) {
  if (height == 0 || covering.note.empty()) return nullptr;
  if (proof_ && proof_->height == height && proof_->proof.note() == covering.note) return &proof_->proof;
  cost = kProofCost;
  auto proof = options_.prove_block(height, covering);
  if (!proof) return nullptr;
  // Until a new handover is kept, the proof lacks who the members are: the next asker gets another one.
  proof_ = Proof{effects_.handovers.empty() ? height : 0, std::move(*proof)};
  return &proof_->proof;
}

}  // namespace circula::node
