// Final checkpoints that others have assembled: whether enough have signed them, and which block they are of.
#include <fmt/core.h>

#include <algorithm>

#include "crypto/checkpoint.h"
#include "crypto/encoding.h"
#include "node/finality/finality.h"

namespace circula::node {

std::optional<crypto::Checkpoint> Finality::checkpoint_of(const crypto::Note& note) const {
  auto checkpoint = crypto::Checkpoint::parse(note.text);
  if (!checkpoint || checkpoint->origin != origin_ || !checkpoint->extensions.empty()) return std::nullopt;
  return std::move(*checkpoint);
}

std::optional<crypto::Checkpoint> Finality::good_checkpoint(const std::string& text) const {
  const auto note = crypto::Note::parse(text);
  auto checkpoint = note ? checkpoint_of(*note) : std::nullopt;
  if (!checkpoint) return std::nullopt;
  const bool known = text == final_.note || (pending_note_ && text == pending_note_->note);
  const std::uint64_t height = height_of(checkpoint->size);
  if (const CosignerRules rules = this->rules();
      known || rules.is_enough(rules.signers(*note, height), height))
    return checkpoint;
  return std::nullopt;
}

Finality::Outcome Finality::final_note(const proto::FinalNote& message) {
  Outcome outcome;
  const auto note = crypto::Note::parse(message.note());
  const auto checkpoint = note ? checkpoint_of(*note) : std::nullopt;
  if (!checkpoint) return outcome;
  // An older note is of interest only when it contradicts what was executed.
  const auto contradicted = std::find_if(settled_.begin(), settled_.end(), [&](const auto& settled) {
    return settled.second.size == checkpoint->size && settled.second.root != checkpoint->root;
  });
  const std::uint64_t height =
      contradicted != settled_.end() ? contradicted->first : height_of(checkpoint->size);
  const auto block = executed_.find(height);
  // A newer note may be waiting: for that of a handover, or for blocks that a removed node never receives.
  const bool is_executed =
      block != executed_.end() && height <= reachable() && block->second.size == checkpoint->size;
  if (checkpoint->size <= known_final_size() && contradicted == settled_.end() && !is_executed)
    return outcome;
  if (const CosignerRules rules = this->rules(); !rules.is_enough(rules.signers(*note, height), height))
    return outcome;
  FinalCheckpoint received{height, checkpoint->size, checkpoint->root, message.note()};
  if (contradicted != settled_.end()) {
    diverge_from_note(received, contradicted->second, outcome);
  } else if (!is_executed) {
    pending_note_ = std::move(received);
    settle_pending_note(outcome);
  } else if (block->second.root != received.root) {
    diverge_from_note(received, block->second, outcome);
  } else {
    adopt(std::move(received), outcome);
  }
  return outcome;
}

// The block that ends at this size. One that is not executed here may be the next handover, of which fewer
// signatures of before are asked.
std::uint64_t Finality::height_of(std::uint64_t size) const {
  const auto block =
      std::ranges::lower_bound(executed_, size, {}, [](const auto& one) { return one.second.size; });
  if (block != executed_.end()) return block->first;
  if (reachable() != UINT64_MAX) return reachable();
  return (executed_.empty() ? final_.height : executed_.rbegin()->first) + 1;
}

// The note stands for the executed block of its size. When blocks on both sides of the size were executed
// here and none ends at it, the quorum's log is another one.
void Finality::settle_pending_note(Outcome& outcome) {
  if (!pending_note_ || executed_.empty() || executed_.rbegin()->second.size < pending_note_->size) return;
  auto block = executed_.end();
  while (block != executed_.begin() && std::prev(block)->second.size >= pending_note_->size) --block;
  if (block->first > reachable()) return;
  if (block->second.size == pending_note_->size && block->second.root == pending_note_->root) {
    FinalCheckpoint checkpoint = std::move(*pending_note_);
    pending_note_.reset();
    checkpoint.height = block->first;
    adopt(std::move(checkpoint), outcome);
    return;
  }
  const bool all_known = block != executed_.begin() || block->first == final_.height + 1;
  if (block->second.size == pending_note_->size || all_known) {
    diverge_from_note(*pending_note_, block->second, outcome);
    return;
  }
  pending_note_.reset();  // of a block that is not remembered; a newer note will come
}

void Finality::diverge_from_note(const FinalCheckpoint& note, const BlockCheckpoint& block,
                                 Outcome& outcome) {
  outcome.diverged = fmt::format(
      "a final checkpoint of size {} contradicts this node's execution of block {}", note.size, block.height);
  proto::Evidence evidence;
  evidence.set_kind("checkpoint");
  evidence.add_statements(note.note);
  evidence.set_reason(*outcome.diverged);
  outcome.evidence.push_back(std::move(evidence));
}

}  // namespace circula::node
