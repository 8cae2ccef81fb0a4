#include "tests/sim/liar.h"

#include "crypto/checkpoint.h"
#include "crypto/encoding.h"
#include "crypto/note.h"
#include "node/finality/peer_message.h"
#include "node/replica/censorship.h"
#include "tests/ledger/record_numbers.h"

namespace circula::sim {
namespace {

using node::proto::PeerMessage;

constexpr const char* kSilenced = "buyer";  // the client that is censored
constexpr std::uint64_t kFalseLeadMs = 3'600'000;

PeerMessage parse(const Liar::Frame& frame) {
  PeerMessage message;
  (void)message.ParseFromArray(frame->data(), static_cast<int>(frame->size()));
  return message;
}

Liar::Frame serialise(const PeerMessage& message) {
  const std::string bytes = message.SerializeAsString();
  return std::make_shared<crypto::Bytes>(bytes.begin(), bytes.end());
}

}  // namespace

const crypto::SigningKey& Liar::key(std::string_view suffix) const {
  return chain_.key((self_ == 1 ? "node" : "node-" + std::to_string(self_)) + std::string(suffix));
}

Liar::Frame Liar::says(NodeNumber to, const Frame& frame) {
  PeerMessage message = parse(frame);
  // Its honest cosignature would tell the victim at once.
  if (to == victim() && message.has_cosigned()) return nullptr;
  return change(to, message) ? serialise(message) : frame;
}

bool Liar::change(NodeNumber to, PeerMessage& message) {
  bool changed = false;
  if (message.consensus().has_append()) {
    for (auto& frame : *message.mutable_consensus()->mutable_append()->mutable_frames())
      changed = change_block(to, frame) || changed;
  }
  if (lie_ == Lie::kForgedBlocks && message.has_blocks()) {
    for (auto& stored : *message.mutable_blocks()->mutable_blocks()) {
      auto frame = ledger::decode_frame(stored.frame(), chain_.genesis().chain_id());
      frame->header.proposer = self_;
      ++frame->header.time_ms;
      *stored.mutable_frame() = ledger::make_frame(frame->header, frame->body_hashes, frame->configuration,
                                                   chain_.genesis().chain_id(), key(""))
                                    .message();
      changed = true;
    }
  }
  if ((lie_ == Lie::kFalseRoot || lie_ == Lie::kTwoWorlds) && message.has_cosigned()) {
    sign_false_root(*message.mutable_cosigned());
    changed = true;
  }
  if (lie_ == Lie::kVotesForEverybody) {
    node::proto::Consensus& said = *message.mutable_consensus();
    if (said.has_pre_vote_response()) said.mutable_pre_vote_response()->set_granted(changed = true);
    if (said.has_vote_response()) said.mutable_vote_response()->set_granted(changed = true);
  }
  if (lie_ == Lie::kOmitsGovern && message.consensus().has_pre_vote_request()) {
    message.mutable_consensus()->mutable_heartbeat();
    changed = true;
  }
  return changed;
}

// Only of its own: nobody else's can be signed.
bool Liar::change_block(NodeNumber to, ledger::proto::BlockFrame& frame) {
  const crypto::Digest& chain_id = chain_.genesis().chain_id();
  auto known = ledger::decode_frame(frame, chain_id);
  if (known->header.proposer != self_ || known->header.height <= told_) return false;
  ledger::BlockHeader header = known->header;
  if (newest_.height < header.height) newest_ = header;
  if (lie_ == Lie::kInvalidBlock) {
    header.time_ms = 1;
  } else if (lie_ == Lie::kHourAhead) {
    header.time_ms += kFalseLeadMs;
    if (const auto parent = forged_.find(header.height - 1); parent != forged_.end())
      header.parent = parent->second;
  } else if (to == victim()) {
    ++header.time_ms;
    if (const auto parent = forged_.find(header.height - 1); parent != forged_.end())
      header.parent = parent->second;
  } else {
    return false;
  }
  const ledger::BlockFrame made =
      ledger::make_frame(header, known->body_hashes, known->configuration, chain_id, key(""));
  forged_[header.height] = made.hash;
  frame = made.message();
  return true;
}

void Liar::sign_false_root(node::proto::Cosigned& cosigned) {
  cosigned.mutable_root()->front() ^= 1;
  const std::string text = crypto::Checkpoint{
      chain_.genesis().message().origin(),
      cosigned.size(),
      crypto::Digest::from(crypto::as_bytes(cosigned.root())),
      {}}.format();
  cosigned.set_cosignature(
      std::string(key(".cosign").sign(crypto::cosignature_message(text, cosigned.time_s())).text()));
  cosigned.set_log_signature(std::string(key(".log").sign(text).text()));
}

bool Liar::ignores(const ledger::Envelope& envelope) const {
  if (lie_ == Lie::kOmitsGovern) return envelope.records().front().fields.type() == ledger::testing::kGovern;
  return lie_ == Lie::kCensorship && envelope.keys().front() == chain_.key(kSilenced).public_key();
}

Liar::Frame Liar::hears(const Frame& frame) {
  if (lie_ != Lie::kCensorship && lie_ != Lie::kOmitsGovern) return frame;
  PeerMessage message = parse(frame);
  if (!message.has_bodies()) return frame;
  std::vector<std::string> others;
  for (const std::string& bytes : message.bodies().bodies()) {
    const auto body = node::read_envelope(bytes, chain_.genesis().chain_id());
    if (!body) continue;
    ignores(**body) ? (void)silenced_.emplace((*body)->body_hash(), *body) : others.push_back(bytes);
  }
  message.mutable_bodies()->clear_bodies();
  for (std::string& body : others) message.mutable_bodies()->add_bodies(std::move(body));
  return serialise(message);
}

// "Of course it will be ordered."
Liar::Frame Liar::answers(const Frame& frame) const {
  if (lie_ != Lie::kCensorship) return nullptr;
  const PeerMessage question = parse(frame);
  if (!question.has_acknowledgement_request()) return nullptr;
  const auto body =
      silenced_.find(crypto::Digest::from(crypto::as_bytes(question.acknowledgement_request().body())));
  if (body == silenced_.end()) return nullptr;
  PeerMessage answer;
  *answer.mutable_acknowledgement() =
      node::acknowledge(*body->second, newest_.term, newest_.height, chain_.genesis().chain_id(), key(""));
  return serialise(answer);
}

}  // namespace circula::sim
