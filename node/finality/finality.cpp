#include "node/finality/finality.h"

#include <fmt/core.h>

#include <algorithm>

#include "crypto/checkpoint.h"
#include "crypto/encoding.h"

namespace circula::node {
namespace {

using crypto::PublicKey;
using crypto::Signature;
using crypto::SignatureType;
using crypto::VerifierKey;

PublicKey to_key(const std::string& bytes) { return PublicKey::from(crypto::as_bytes(bytes)); }

crypto::NoteSignature cosignature_line(const std::string& name, const PublicKey& key,
                                       const proto::Cosigned& message) {
  crypto::NoteSignature line{name, VerifierKey{name, SignatureType::kCosignature, key}.id(), {}};
  crypto::put_u64be(line.signature, message.time_s());
  crypto::put_bytes(line.signature, message.cosignature());
  return line;
}

crypto::NoteSignature log_line(const std::string& origin, const PublicKey& key,
                               const proto::Cosigned& message) {
  crypto::NoteSignature line{origin, VerifierKey{origin, SignatureType::kEd25519, key}.id(), {}};
  crypto::put_bytes(line.signature, message.log_signature());
  return line;
}

bool contradicts(const proto::Cosigned& message, const BlockCheckpoint& block) {
  return message.size() != block.size || message.root() != block.root.text();
}

// Of the right sizes, so that what is kept of a peer is bounded by a number of messages.
bool well_formed(const proto::Cosigned& message) {
  constexpr std::size_t kHeaderMax = 512;
  return message.header().size() <= kHeaderMax && message.header_signature().size() <= Signature::kSize &&
         message.root().size() == Digest::kSize && message.cosignature().size() == Signature::kSize &&
         message.log_signature().size() == Signature::kSize;
}

// What its signatures cover, and no fields that are unknown.
proto::Cosigned known_fields(const proto::Cosigned& message) {
  proto::Cosigned known;
  known.set_height(message.height());
  known.set_size(message.size());
  known.set_root(message.root());
  known.set_time_s(message.time_s());
  known.set_cosignature(message.cosignature());
  known.set_log_signature(message.log_signature());
  return known;
}

}  // namespace

ledger::Result<std::vector<BlockCheckpoint>> checkpoints_above(std::uint64_t final_height,
                                                               const ledger::Ledger& ledger) {
  const std::uint64_t last = ledger.position().height;
  std::vector<BlockCheckpoint> blocks;
  for (std::uint64_t height = final_height + 1; height <= last; ++height) {
    const auto row = ledger.index().block(height);
    if (!row) return row.error();
    if (!*row) return ledger::error(ledger::Code::E_STORAGE_CORRUPT, "index/ lacks an executed block");
    blocks.push_back({height, (*row)->size_after(), Digest::from(crypto::as_bytes((*row)->root_after()))});
  }
  return blocks;
}

Finality::Finality(const ledger::Genesis& genesis, NodeNumber self, Keys keys, Restored restored,
                   std::shared_ptr<const MemberLog> members)
    : origin_(genesis.message().origin()),
      extra_(genesis.message().parameters().finality_extra()),
      members_(std::move(members)),
      self_(self),
      keys_(keys),
      promise_(restored.promise),
      final_(std::move(restored.final_checkpoint)),
      handovers_(std::move(restored.handovers)) {
  if (final_.note.empty()) return;
  settle({final_.height, final_.size, final_.root});
  remember_cosigners(final_);
}

// By the names and keys of its lines: a good note has no line of a known key that is not good.
void Finality::remember_cosigners(const FinalCheckpoint& checkpoint) {
  const auto note = crypto::Note::parse(checkpoint.note);
  if (!note) return;
  for (const ledger::proto::Member& member : members_->cosigners(checkpoint.height).members()) {
    const std::string name = origin_ + "/node/" + std::to_string(member.node_id());
    const std::uint32_t key_id =
        VerifierKey{name, SignatureType::kCosignature, to_key(member.cosign_key())}.id();
    if (std::ranges::none_of(note->signatures,
                             [&](const auto& line) { return line.name == name && line.key_id == key_id; }))
      continue;
    std::uint64_t& height = cosigned_height_[static_cast<NodeNumber>(member.node_id())];
    height = std::max(height, checkpoint.height);
  }
}

Finality::Outcome Finality::begin_signing() {
  Outcome outcome;
  if (std::exchange(signs_, true)) return outcome;
  for (const auto& [height, block] : executed_) promise(block, outcome);
  return outcome;
}

// Nothing above a handover is promised before that is final: so it is the newest promise, and signed again
// after a restart.
void Finality::promise(const BlockCheckpoint& block, Outcome& outcome) {
  if (block.height > reachable()) return;
  if (!signs_ || keys_.cosigning == nullptr || !rules().cosigns(self_, block.height) ||
      block.height <= final_.height)
    return;
  if (!promise_ || block.height > promise_->height) {
    promise_ = block;
    outcome.promises.push_back(block);
  } else if (block.height == promise_->height) {
    // Executed again after a restart: what was promised must come out again.
    if (*promise_ == block) {
      outcome.promises.push_back(block);
    } else {
      outcome.diverged = fmt::format("this node promised a different root hash for size {}", promise_->size);
    }
  }
}

CosignerRules Finality::rules() const { return {origin_, extra_, *members_}; }

std::string Finality::text(std::uint64_t size, const Digest& root) const {
  return crypto::Checkpoint{origin_, size, root, {}}.format();
}

std::uint64_t Finality::reachable() const {
  return members_->handover_after(final_.height).value_or(UINT64_MAX);
}

const FinalCheckpoint& Finality::next_for(std::uint64_t height) const {
  const auto handover = handovers_.upper_bound(height);
  return handover == handovers_.end() ? final_ : handover->second;
}

bool Finality::verify(NodeNumber node, const proto::Cosigned& message, std::string_view text) const {
  const ledger::proto::Member* member = members_->member(node);
  if (member == nullptr || message.time_s() > crypto::kMaxCosignatureTime) return false;
  const std::string cosigned = crypto::cosignature_message(text, message.time_s());
  const crypto::VerifyJob jobs[] = {
      {to_key(member->cosign_key()), crypto::as_bytes(cosigned),
       Signature::from(crypto::as_bytes(message.cosignature()))},
      {to_key(member->log_key()), crypto::as_bytes(text),
       Signature::from(crypto::as_bytes(message.log_signature()))},
  };
  const std::vector<bool> good = crypto::verify_batch(jobs);
  return good[0] && good[1];
}

Finality::Outcome Finality::executed(const BlockCheckpoint& block, bool may_pass_over) {
  Outcome outcome;
  if (block.height <= final_.height && !final_.note.empty()) {
    if (block.height == final_.height && (block.size != final_.size || block.root != final_.root)) {
      outcome.diverged = fmt::format(
          "the root hash after executing block {} differs from its final checkpoint", block.height);
    }
    settle(block);
    return outcome;
  }
  executed_[block.height] = block;
  if (executed_.size() > kHeightsMax) {
    // Everything waits for the handover.
    const bool waits_for_first = executed_.begin()->first == reachable();
    executed_.erase(waits_for_first ? std::next(executed_.begin()) : executed_.begin());
  }
  judge_waiting(block, outcome);
  settle_pending_note(outcome);
  if (outcome.diverged) return outcome;

  if (!may_pass_over || block.height == reachable() || block.height == promised_height())
    promise(block, outcome);
  try_assemble(block.height, outcome);
  return outcome;
}

Finality::Outcome Finality::promise_newest() {
  Outcome outcome;
  if (!executed_.empty() && executed_.rbegin()->first > promised_height())
    promise(executed_.rbegin()->second, outcome);
  return outcome;
}

Finality::Outcome Finality::promised(const BlockCheckpoint& promise, std::uint64_t wall_s) {
  Outcome outcome;
  if (!signs_ || (promise.height <= final_.height && !final_.note.empty())) return outcome;
  const std::string signed_text = text(promise.size, promise.root);
  const std::string name = origin_ + "/node/" + std::to_string(self_);
  proto::Cosigned message;
  message.set_height(promise.height);
  message.set_size(promise.size);
  message.set_root(std::string(promise.root.text()));
  message.set_time_s(wall_s);
  message.set_cosignature(
      std::string(keys_.cosigning->sign(crypto::cosignature_message(signed_text, wall_s)).text()));
  message.set_log_signature(std::string(keys_.log->sign(signed_text).text()));
  keep_statement(self_, {message, true});
  outcome.to_send.push_back(std::move(message));
  try_assemble(promise.height, outcome);
  return outcome;
}

Finality::Outcome Finality::cosigned(NodeNumber from, const proto::Cosigned& message) {
  Outcome outcome;
  if (!rules().cosigns(from, message.height()) || from == self_ || !well_formed(message)) return outcome;
  const BlockCheckpoint* block = executed_at(message.height());
  if (block != nullptr && contradicts(message, *block)) {
    judge(from, message, *block, Heard::kFromItself, outcome);
    return outcome;
  }
  if (message.height() <= final_.height) {
    cosigned_height_[from] = std::max(cosigned_height_[from], message.height());
    return outcome;
  }
  proto::Cosigned kept = known_fields(message);
  kept.set_header(message.header());
  kept.set_header_signature(message.header_signature());
  keep_statement(from, {std::move(kept), false});
  try_assemble(message.height(), outcome);
  return outcome;
}

Finality::Outcome Finality::relayed(NodeNumber signer, const proto::Cosigned& message) {
  Outcome outcome;
  if (!rules().cosigns(signer, message.height()) || signer == self_ || !well_formed(message)) return outcome;
  const BlockCheckpoint* block = executed_at(message.height());
  // Nobody signs the height: who relays it could change that, and the honest signer would be blamed.
  if (block != nullptr && message.size() == block->size && contradicts(message, *block))
    judge(signer, message, *block, Heard::kFromOthers, outcome);
  return outcome;
}

// One that has been verified is not replaced by one that has not. Of each voter the newest are kept.
void Finality::keep_statement(NodeNumber from, Statement statement) {
  const std::uint64_t height = statement.message.height();
  cosigned_height_[from] = std::max(cosigned_height_[from], height);
  Statement& place = statements_[height][from];
  if (!place.verified) place = std::move(statement);
  std::set<std::uint64_t>& heights = heights_of_[from];
  heights.insert(height);
  if (heights.size() <= kHeightsMax) return;
  if (const auto oldest = statements_.find(*heights.begin()); oldest != statements_.end()) {
    oldest->second.erase(from);
    if (oldest->second.empty()) statements_.erase(oldest);
  }
  heights.erase(heights.begin());
}

std::vector<std::pair<NodeNumber, proto::Cosigned>> Finality::statements_of(std::uint64_t height) const {
  std::vector<std::pair<NodeNumber, proto::Cosigned>> found;
  const auto statements = statements_.find(height);
  if (statements == statements_.end()) return found;
  for (const auto& [node, statement] : statements->second) {
    if (node != self_) found.emplace_back(node, statement.message);
  }
  return found;
}

void Finality::drop_statement(std::uint64_t height, NodeNumber node) {
  if (const auto statements = statements_.find(height); statements != statements_.end())
    statements->second.erase(node);
}

const BlockCheckpoint* Finality::executed_at(std::uint64_t height) const {
  if (const auto found = executed_.find(height); found != executed_.end()) return &found->second;
  const auto found = settled_.find(height);
  return found == settled_.end() ? nullptr : &found->second;
}

// A statement for another (size, root) than this node executed: evidence against its signer, and a reason to
// stop when so many contradict that the quorum must be on their side. What a third party brings is no such
// reason: it would choose whom to quote.
void Finality::judge(NodeNumber signer, const proto::Cosigned& message, const BlockCheckpoint& block,
                     Heard heard, Outcome& outcome) {
  const auto known = contradictions_.find(block.height);
  const bool is_known = known != contradictions_.end() && known->second.contains(signer);
  if (is_known && (known->second.at(signer) == Heard::kFromItself || heard == Heard::kFromOthers)) return;
  if (!verify(signer, message, text(message.size(), Digest::from(crypto::as_bytes(message.root()))))) return;
  contradictions_[block.height][signer] = heard;
  if (!is_known) {
    proto::Evidence evidence;
    evidence.set_kind("cosignature");
    evidence.set_signer(signer);
    evidence.add_statements(known_fields(message).SerializeAsString());
    evidence.set_reason(fmt::format("cosigned another root or size for block {}", block.height));
    outcome.evidence.push_back(std::move(evidence));
  }
  // Those who take over count for the handover, and not against what those before them say.
  const MemberLog::Configuration& cosigners = members_->cosigners(block.height);
  const auto count = std::ranges::count_if(contradictions_[block.height], [&](const auto& one) {
    return one.second == Heard::kFromItself && ledger::is_voter(cosigners, one.first);
  });
  // A quorum has signed what this node executed: then the others are wrong.
  if (block.height <= final_.height && !final_.note.empty()) return;
  if (static_cast<std::uint32_t>(count) > rules().may_be_wrong(cosigners)) {
    outcome.diverged = std::to_string(count) + " voters contradict this node's execution of block " +
                       std::to_string(block.height);
  }
}

// Statements that came before the block was executed here.
void Finality::judge_waiting(const BlockCheckpoint& block, Outcome& outcome) {
  const auto statements = statements_.find(block.height);
  if (statements == statements_.end()) return;
  for (auto statement = statements->second.begin(); statement != statements->second.end();) {
    if (!contradicts(statement->second.message, block)) {
      ++statement;
      continue;
    }
    judge(statement->first, statement->second.message, block, Heard::kFromItself, outcome);
    statement = statements->second.erase(statement);
  }
}

// A block with enough statements makes all below it final.
void Finality::try_assemble(std::uint64_t height, Outcome& outcome) {
  const auto block = executed_.find(height);
  if (block == executed_.end() || !statements_.contains(height) || height > reachable()) return;
  (void)assemble(BlockCheckpoint(block->second), outcome);
}

bool Finality::assemble(const BlockCheckpoint& block, Outcome& outcome) {
  auto& statements = statements_[block.height];
  const auto signers = [&] {
    std::set<NodeNumber> nodes;
    for (const auto& [node, statement] : statements) nodes.insert(node);
    return nodes;
  };
  if (!rules().is_enough(signers(), block.height)) return false;
  const std::string signed_text = text(block.size, block.root);
  for (auto statement = statements.begin(); statement != statements.end();) {
    const bool matches = !contradicts(statement->second.message, block);
    if (matches && !statement->second.verified) {
      statement->second.verified = verify(statement->first, statement->second.message, signed_text);
    }
    statement = matches && statement->second.verified ? std::next(statement) : statements.erase(statement);
  }
  if (!rules().is_enough(signers(), block.height)) return false;

  crypto::Note note{signed_text, {}};
  for (const auto& [node, statement] : statements) {  // ascending by node id
    const ledger::proto::Member& member = *members_->member(node);
    if (note.signatures.empty())
      note.signatures.push_back(log_line(origin_, to_key(member.log_key()), statement.message));
    note.signatures.push_back(cosignature_line(origin_ + "/node/" + std::to_string(node),
                                               to_key(member.cosign_key()), statement.message));
  }
  adopt({block.height, block.size, block.root, note.format()}, outcome);
  return true;
}

void Finality::adopt(FinalCheckpoint checkpoint, Outcome& outcome) {
  const bool hands_over = checkpoint.height == reachable();
  final_ = std::move(checkpoint);
  remember_cosigners(final_);
  while (!executed_.empty() && executed_.begin()->first <= final_.height) {
    settle(executed_.begin()->second);
    executed_.erase(executed_.begin());
  }
  statements_.erase(statements_.begin(), statements_.upper_bound(final_.height));
  for (auto& [node, heights] : heights_of_)
    heights.erase(heights.begin(), heights.upper_bound(final_.height));
  if (pending_note_ && pending_note_->size <= final_.size) pending_note_.reset();
  outcome.finalised = final_;
  if (!hands_over) return;
  handovers_[final_.height] = final_;
  outcome.handovers.push_back(final_);
  // What came after it has waited.
  settle_pending_note(outcome);
  for (const auto& [height, block] : executed_) promise(block, outcome);
  const std::map<std::uint64_t, BlockCheckpoint> waiting(executed_.begin(),
                                                         executed_.upper_bound(reachable()));
  for (auto block = waiting.rbegin(); block != waiting.rend(); ++block) {
    if (statements_.contains(block->first) && assemble(block->second, outcome)) return;
  }
}

void Finality::settle(const BlockCheckpoint& block) {
  settled_[block.height] = block;
  if (settled_.size() > kSettledMax) settled_.erase(settled_.begin());
  contradictions_.erase(contradictions_.begin(), contradictions_.lower_bound(settled_.begin()->first));
}

}  // namespace circula::node
