#include "node/finality/member_proof.h"

#include <algorithm>
#include <utility>

#include "crypto/encoding.h"
#include "ledger/format/canonical.h"
#include "ledger/format/membership.h"
#include "node/finality/block_proof.h"
#include "node/finality/cosigners.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr int kConfiguredMax = 1'000;  // a change of the voters takes two, and one for the learners before it

ledger::Error lie(const UserMessage& detail) {
  return error(Code::E_PROOF, UserMessage("members: {}", detail));
}

Result<proto::ConfiguredBlock> configured_block(std::uint64_t height, const ledger::LogIndex& index,
                                                const ConfiguredChain& chain) {
  proto::ConfiguredBlock configured;
  auto block = chain.block(height);
  if (!block) return block.error();
  if ((*block)->frame.configuration.empty()) return configured;  // there is another block now
  auto found = find_block_entry(index, height);
  if (!found) return found.error();
  *configured.mutable_frame() = (*block)->frame.message();
  configured.set_entry(std::move(found->entry));
  configured.set_index(found->index);
  auto handover = chain.handover(height);
  if (!handover) return handover.error();
  if (*handover) configured.set_note((*handover)->note);
  return configured;
}

// The newest final checkpoint that those signed who vote after `height`: at the latest that of the next
// handover.
Result<FinalCheckpoint> signed_by_same(const std::vector<std::uint64_t>& heights,
                                       const ConfiguredChain& chain, std::uint64_t height,
                                       const FinalCheckpoint& newest) {
  for (auto at = std::ranges::lower_bound(heights, height); at != heights.end(); ++at) {
    auto handover = chain.handover(*at);
    if (!handover) return handover.error();
    if (*handover) return **handover;
  }
  return newest;
}

}  // namespace

void write_path(const crypto::HashPath& path, HashPathField& field) {
  for (const Digest& hash : path) field.Add(std::string(hash.text()));
}

std::optional<crypto::HashPath> read_path(const HashPathField& field) {
  crypto::HashPath path;
  for (const std::string& hash : field) {
    if (hash.size() != Digest::kSize || path.size() >= crypto::kMaxPathHashes) return std::nullopt;
    path.push_back(Digest::from(crypto::as_bytes(hash)));
  }
  return path;
}

std::uint64_t size_of_note(const std::string& text) {
  const auto note = crypto::Note::parse(text);
  const auto checkpoint =
      note ? crypto::Checkpoint::parse(note->text) : crypto::Result<crypto::Checkpoint>(note.error());
  return checkpoint ? checkpoint->size : 0;
}

Result<FinalCheckpoint> prove_members(
    const ledger::LogIndex& index, const ConfiguredChain& chain, std::uint64_t height,
    const FinalCheckpoint& newest, google::protobuf::RepeatedPtrField<proto::ConfiguredBlock>& configured) {
  auto heights = chain.configured_heights();
  if (!heights) return heights.error();
  auto covering = signed_by_same(*heights, chain, height, newest);
  if (!covering) return covering;
  bool joint = false;
  bool only_learners = false;
  std::uint32_t rules = 0;
  for (const std::uint64_t at : *heights) {
    if (at > height) break;
    auto block = configured_block(at, index, chain);
    if (!block) return block.error();
    if (!block->has_frame()) continue;
    // An exchange changes its own learners as often as it likes: of several such changes in a row the last
    // will do. New rules come with the members of before, and without their block nobody has agreed to them.
    const auto members = ledger::parse_canonical<MemberLog::Configuration>(
        crypto::as_bytes(block->frame().configuration()), Code::E_STORAGE_CORRUPT);
    if (!members) return members.error();
    const bool had_only_learners = only_learners;
    const bool has_new_rules = members->rules().number() != std::exchange(rules, members->rules().number());
    only_learners = !joint && !has_new_rules && !ledger::is_joint(*members) && !members->has_recovery();
    joint = ledger::is_joint(*members);
    if (only_learners && had_only_learners) configured.RemoveLast();
    *configured.Add() = std::move(*block);
  }
  const auto hashes = index.log_hashes();
  std::uint64_t anchor = covering->size;
  for (int at = configured.size(); at-- > 0;) {
    proto::ConfiguredBlock& block = *configured.Mutable(at);
    if (!block.note().empty()) anchor = size_of_note(block.note());
    const auto path = crypto::prove_inclusion(*hashes, block.index(), anchor);
    if (!path) return error(Code::E_UNAVAILABLE, path.error().detail);
    write_path(*path, *block.mutable_inclusion());
  }
  return covering;
}

MemberProof::MemberProof(const ledger::Genesis& genesis, ledger::AcceptedRecoveries recoveries)
    : genesis_(genesis),
      recoveries_(std::move(recoveries)),
      members_({{0, genesis.configuration()}}, recoveries_),
      by_height_{{0, genesis.configuration()}} {}

Result<void> MemberProof::add(const google::protobuf::RepeatedPtrField<proto::ConfiguredBlock>& configured) {
  if (configured.size() > kConfiguredMax) return lie("too many changes");
  for (const proto::ConfiguredBlock& block : configured) {
    if (auto added = add(block); !added) return added;
  }
  return {};
}

Result<void> MemberProof::add(const proto::ConfiguredBlock& configured) {
  auto frame = ledger::decode_frame(configured.frame(), genesis_.chain_id());
  const auto entry = ledger::decode_entry(crypto::as_bytes(configured.entry()));
  const auto* block = entry ? std::get_if<ledger::BlockEntry>(&*entry) : nullptr;
  if (!frame || block == nullptr || block->block_hash != frame->hash ||
      block->height != frame->header.height || block->height <= members_.newest_height())
    return lie("a configuration block is malformed, out of order or does not match its entry");
  // No handover is asked for before a recovery: without its block anybody could name the voters of after it.
  const auto due = recoveries_.upper_bound(members_.newest_height());
  if (due != recoveries_.end() &&
      (block->height > due->first ||
       (block->height == due->first && block->block_hash != due->second.block_hash)))
    return lie(UserMessage("the recovery at block {} is missing", due->first));
  // A change of voters that was left out shows in the next step.
  if (auto good = check_step(*frame); !good) return good;
  auto configuration = ledger::parse_canonical<MemberLog::Configuration>(frame->configuration, Code::E_PROOF);
  if (!configuration) return configuration.error();
  by_height_[block->height] = *configuration;
  members_.put(block->height, std::move(*configuration));
  open_.push_back(&configured);
  // Whoever signs from here on must have been let in by those who signed before.
  const bool hands_over = members_.handover_after(block->height - 1) == block->height;
  if (hands_over && configured.note().empty()) return lie("the previous voters have not signed the handover");
  if (configured.note().empty()) return {};
  auto checkpoint = check_note(configured.note(), block->height);
  if (!checkpoint) return checkpoint.error();
  if (checkpoint->size != configured.index() + 1)
    return lie("a handover has the checkpoint of another block");
  handovers_.push_back({block->height, checkpoint->size, checkpoint->root, configured.note()});
  return {};
}

Result<void> MemberProof::check_step(const ledger::BlockFrame& frame) const {
  const std::uint64_t height = frame.header.height;
  if (frame.header.kind != ledger::BlockKind::kRecovery) {
    if (ledger::check_configuration_step(members_.newest(), frame.configuration)) return {};
    return lie("invalid membership change");
  }
  const auto accepted = recoveries_.find(height);
  if (accepted == recoveries_.end() || accepted->second.block_hash != frame.hash)
    return lie(UserMessage("block {} ({}) is a recovery that this node's operator has not accepted", height,
                           crypto::to_hex(frame.hash.view())));
  if (ledger::check_recovery_step(members_.newest(), frame.configuration, frame.header)) return {};
  return lie("invalid membership change in a recovery");
}

Result<crypto::Checkpoint> MemberProof::check_note(const std::string& text, std::uint64_t height) {
  const auto note = crypto::Note::parse(text);
  const auto checkpoint =
      note ? crypto::Checkpoint::parse(note->text) : crypto::Result<crypto::Checkpoint>(note.error());
  const std::string& origin = genesis_.message().origin();
  if (!checkpoint || checkpoint->origin != origin)
    return lie("the checkpoint is malformed or belongs to another log");
  const CosignerRules rules{origin, genesis_.message().parameters().finality_extra(), members_};
  const std::set<NodeNumber> signers = rules.signers(*note, height);
  if (!rules.is_enough(signers, height))
    return lie(UserMessage("too few voters have signed the checkpoint of {} entries", checkpoint->size));
  // Clients accept a handover by a majority, as nodes do, so that nobody has to act when voters have failed.
  if (!rules.is_quorum(signers, height)) in_need_.push_back(height);
  for (const proto::ConfiguredBlock* configured : open_) {
    if (!is_in_log(*checkpoint, configured->entry(), configured->index(), configured->inclusion()))
      return lie("a configuration block is not in the log");
  }
  open_.clear();
  return *checkpoint;
}

// That of the last change itself, or a later one.
Result<crypto::Checkpoint> MemberProof::check_final(const std::string& note) {
  const bool of_last = !handovers_.empty() && handovers_.back().height == members_.newest_height() &&
                       handovers_.back().size == size_of_note(note);
  return check_note(note, members_.newest_height() + (of_last ? 0 : 1));
}

bool is_in_log(const crypto::Checkpoint& checkpoint, const std::string& entry, std::uint64_t index,
               const HashPathField& inclusion) {
  const auto path = read_path(inclusion);
  return path && crypto::verify_inclusion(crypto::leaf_hash(crypto::as_bytes(entry)), index, checkpoint.size,
                                          *path, checkpoint.root)
                     .has_value();
}

}  // namespace circula::node
