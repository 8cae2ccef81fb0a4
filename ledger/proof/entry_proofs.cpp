#include "ledger/proof/entry_proofs.h"

#include <algorithm>
#include <array>
#include <bit>
#include <utility>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/proof/receipt_signatures.h"
#include "ledger/proof/trust_policy.h"

namespace circula::ledger {
namespace {

using Leaves = std::map<std::uint64_t, Digest>;

Error entries_mismatch() { return proof_error("the entries do not match the checkpoint's root hash"); }

Result<Digest> stored_root(const crypto::HashSource& source, std::uint64_t begin, std::uint64_t count) {
  const std::uint64_t left = std::bit_floor(count);
  const auto level = static_cast<unsigned>(std::countr_zero(left));
  const auto root = source.subtree(level, begin >> level);
  if (!root) return error(Code::E_UNAVAILABLE, root.error().detail);
  if (left == count) return *root;
  CIRCULA_TRY(const Digest right, stored_root(source, begin + left, count - left));
  return crypto::node_hash(*root, right);
}

Result<void> add_siblings(const crypto::HashSource& source, std::span<const std::uint64_t> indexes,
                          std::uint64_t begin, std::uint64_t count, crypto::HashPath& path) {
  const auto next = std::ranges::lower_bound(indexes, begin);
  if (next == indexes.end() || *next - begin >= count) {
    CIRCULA_TRY(const Digest root, stored_root(source, begin, count));
    path.push_back(root);
    return {};
  }
  if (count == 1) return {};
  const std::uint64_t left = std::bit_floor(count - 1);
  CIRCULA_TRY(add_siblings(source, indexes, begin, left, path));
  return add_siblings(source, indexes, begin + left, count - left, path);
}

// Consumes the hashes that add_siblings() produced.
Result<Digest> multiproof_root(const Leaves& leaves, std::uint64_t begin, std::uint64_t count,
                               std::span<const Digest>& path) {
  const auto next = leaves.lower_bound(begin);
  if (next == leaves.end() || next->first - begin >= count) {
    if (path.empty()) return entries_mismatch();
    return std::exchange(path, path.subspan(1)).front();
  }
  if (count == 1) return next->second;
  const std::uint64_t half = std::bit_floor(count - 1);
  CIRCULA_TRY(const Digest left, multiproof_root(leaves, begin, half, path));
  CIRCULA_TRY(const Digest right, multiproof_root(leaves, begin + half, count - half, path));
  return crypto::node_hash(left, right);
}

Result<void> check_multiproof(const Leaves& leaves, std::span<const Digest> path,
                              std::string_view signed_note) {
  const auto note = crypto::Note::parse(signed_note);
  if (!note) return proof_error(note.error().detail);
  const auto tree = crypto::Checkpoint::parse(note->text);
  if (!tree) return proof_error(tree.error().detail);
  if (leaves.empty() || leaves.rbegin()->first >= tree->size) return entries_mismatch();
  CIRCULA_TRY(const Digest root, multiproof_root(leaves, 0, tree->size, path));
  if (root != tree->root || !path.empty()) return entries_mismatch();
  return {};
}

Result<void> read_effects(ProofFields& fields, const Digest& root, ProvenEntry& proven) {
  std::vector<Digest> leaves;
  for (ProofFields& one : fields.objects("effects")) {
    if (one.has("withheld")) {
      leaves.push_back(one.hex<Digest>("withheld"));
      proven.effects.push_back({{}, {}, leaves.back()});
      continue;
    }
    const Receipt::Effect& effect =
        proven.effects.emplace_back(Receipt::Effect{one.text("subject"), one.base64("effect"), std::nullopt});
    if (effect.subject.size() > UINT16_MAX) return entries_mismatch();
    leaves.push_back(salted_effect_leaf(one.hex<EffectSalt>("salt"), effect.subject, effect.effect));
  }
  if (crypto::tree_head(leaves) != root)
    return proof_error("the effects do not match the entry's effects root");
  return {};
}

// `receipt` is that of the last disclosed record.
Result<void> read_record(ProofFields& fields, const RecordEntry& entry, Receipt& receipt,
                         ProvenEntry& proven) {
  receipt.record = fields.base64("record");
  if (receipt.record.empty()) return {};
  if (crypto::leaf_hash(receipt.record) != entry.record_id) return entries_mismatch();
  CIRCULA_TRY(auto record, parse_canonical<proto::Record>(receipt.record, Code::E_PROOF));
  if (fields.has("paths") && !receipt.signatures.empty()) {
    read_paths(fields.object("paths"), receipt);
  } else {
    const ProofFields envelope = fields.object("envelope");
    receipt.signatures.clear();
    CIRCULA_TRY(read_signatures(envelope, envelope.has("sm3_root"), receipt));
  }
  CIRCULA_TRY(check_signatures(receipt, entry, record));
  proven.record = std::move(record);
  return {};
}

Result<ProvenEntry> read_entry(ProofFields& fields, ByteView bytes, EntryDetail detail, Receipt& receipt) {
  const auto entry = decode_entry(bytes);
  if (!entry || std::holds_alternative<BlockEntry>(*entry)) return entries_mismatch();
  ProvenEntry proven;
  const auto* record = std::get_if<RecordEntry>(&*entry);
  const auto* due = std::get_if<DueEntry>(&*entry);
  if (record != nullptr) {
    proven.record_id = record->record_id;
    proven.envelope_id = record->envelope_id;
  }
  if (detail <= EntryDetail::kTimes) return proven;
  const Digest& root = record != nullptr ? record->effects_root
                       : due != nullptr  ? due->effects_root
                                         : std::get<GenesisEntry>(*entry).effects_root;
  if (fields.has("effects")) {
    CIRCULA_TRY(read_effects(fields, root, proven));
  }
  if (detail == EntryDetail::kRecords && record != nullptr) {
    CIRCULA_TRY(read_record(fields, *record, receipt, proven));
  }
  return proven;
}

Result<EntryProofs> read_members(ProofFields fields) {
  EntryProofs proofs;
  const std::string detail = fields.text("with");
  while (proofs.detail != EntryDetail::kRecords && to_string(proofs.detail) != detail)
    proofs.detail = static_cast<EntryDetail>(static_cast<int>(proofs.detail) + 1);
  if (fields.text("format") != kEntryProofsFormat || to_string(proofs.detail) != detail)
    return entries_mismatch();
  Leaves leaves;
  std::map<std::uint64_t, BlockEntry> by_index;
  for (ProofFields& one : fields.objects("blocks")) {
    const Bytes bytes = one.base64("entry");
    const auto entry = decode_entry(bytes);
    const auto* block = entry ? std::get_if<BlockEntry>(&*entry) : nullptr;
    if (block == nullptr || !leaves.emplace(block->first + block->entries, crypto::leaf_hash(bytes)).second)
      return entries_mismatch();
    proofs.blocks[block->height] = by_index[block->first + block->entries] = *block;
  }
  Receipt receipt;
  for (ProofFields& one : fields.objects("entries")) {
    const std::uint64_t index = one.number("index");
    const Bytes bytes = one.base64("entry");
    const auto block = by_index.upper_bound(index);
    if (block == by_index.end() || block->second.first > index ||
        !leaves.emplace(index, crypto::leaf_hash(bytes)).second)
      return entries_mismatch();
    CIRCULA_TRY(auto proven, read_entry(one, bytes, proofs.detail, receipt));
    proven.height = block->second.height;
    proven.time_ms = block->second.time_ms;
    proofs.entries.emplace(index, std::move(proven));
  }
  proofs.checkpoint = fields.text("checkpoint");
  CIRCULA_TRY(check_multiproof(leaves, fields.path("path"), proofs.checkpoint));
  return proofs;
}

}  // namespace

std::string_view to_string(EntryDetail detail) {
  constexpr std::array kNames{"blocks", "times", "effects", "records"};
  return kNames.at(std::to_underlying(detail));
}

Digest salted_effect_leaf(const EffectSalt& salt, std::string_view subject, crypto::ByteView effect) {
  crypto::Bytes leaf;
  crypto::put_bytes(leaf, salt.view());
  crypto::put_u16be(leaf, static_cast<std::uint16_t>(subject.size()));
  crypto::put_bytes(leaf, subject);
  crypto::put_bytes(leaf, effect);
  return crypto::leaf_hash(leaf);
}

Result<crypto::HashPath> prove_leaves(const crypto::HashSource& source,
                                      std::span<const std::uint64_t> indexes, std::uint64_t size) {
  crypto::HashPath path;
  CIRCULA_TRY(add_siblings(source, indexes, 0, size, path));
  return path;
}

bool looks_like_entry_proofs(std::string_view text) {
  return text.substr(0, 64).find(kEntryProofsFormat) != std::string_view::npos;
}

Result<EntryProofs> read_entry_proofs(std::string_view text) {
  CIRCULA_TRY(const auto parsed, parse_proof_text(text));
  std::optional<Error> fault;
  auto proofs = read_members(ProofFields(parsed, "", fault));
  if (fault) return *fault;
  return proofs;
}

EntryProofsVerdict verify_entry_proofs(std::string_view text, const crypto::Policy& policy) {
  EntryProofsVerdict verdict;
  auto proofs = read_entry_proofs(text);
  if (!proofs) {
    verdict.add("entries", proofs.error());
    return verdict;
  }
  verdict.add("entries", UserMessage("{} entries, with their blocks", proofs->entries.size()));
  verdict.proofs = std::move(*proofs);
  (void)verify_final_note(policy, verdict.proofs->checkpoint, verdict);
  return verdict;
}

}  // namespace circula::ledger
