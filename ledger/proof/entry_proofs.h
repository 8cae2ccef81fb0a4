// Proves many log entries under one checkpoint: the time of each and, as far as the reader may see them, its effects
// and its signed record (docs/reference/proofs.md, "Entry proofs"). One Merkle multiproof covers the entries and their
// blocks. Each effect comes with its salt, so it verifies without the record.
//
// Nothing proves that the reader had no right to an undisclosed record or effect.
// Thread rule: values.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "ledger/proof/receipt.h"

namespace circula::ledger {

inline constexpr std::string_view kEntryProofsFormat = "circula-entries-1";
// The indexes of one request must fit into its 8 KiB of headers.
inline constexpr std::size_t kEntryProofsMax = 400;

// Each level includes the ones before it. Blocks alone prove when an index was posted, but nothing about its entry.
enum class EntryDetail : std::uint8_t { kBlocks, kTimes, kEffects, kRecords };
[[nodiscard]] std::string_view to_string(EntryDetail detail);

using EffectSalt = crypto::FixedBytes<16, struct EffectSaltTag>;
[[nodiscard]] Digest salted_effect_leaf(const EffectSalt& salt, std::string_view subject, ByteView effect);

struct ProvenEntry {
  std::uint64_t height = 0;
  std::uint64_t time_ms = 0;
  std::optional<Digest> record_id = {};  // unset for genesis and for deadline processing
  Digest envelope_id{};
  std::vector<Receipt::Effect> effects = {};
  std::optional<proto::Record> record = {};  // if disclosed; its signatures have been verified
};

struct EntryProofs {
  EntryDetail detail{};
  std::map<std::uint64_t, ProvenEntry> entries;  // by log index
  std::map<std::uint64_t, BlockEntry> blocks;    // by height
  std::string checkpoint;                        // signed note
};

struct EntryProofsVerdict : Verdict {
  std::optional<EntryProofs> proofs;  // if they match their checkpoint, which the policy may still reject
};

// The multiproof of these leaves: the root hashes of the largest subtrees without any of them, from left to right.
// REQUIRES: ascending indexes below `size`.
[[nodiscard]] Result<crypto::HashPath> prove_leaves(const crypto::HashSource& source,
                                                    std::span<const std::uint64_t> indexes,
                                                    std::uint64_t size);

[[nodiscard]] bool looks_like_entry_proofs(std::string_view text);
// Checks everything except the checkpoint's signatures. E_PROOF.
[[nodiscard]] Result<EntryProofs> read_entry_proofs(std::string_view text);
// Steps: entries, checkpoint, quorum.
[[nodiscard]] EntryProofsVerdict verify_entry_proofs(std::string_view text, const crypto::Policy& policy);

[[nodiscard]] inline std::string_view checkpoint_in(const EntryProofsVerdict& verdict) {
  return verdict.proofs ? std::string_view(verdict.proofs->checkpoint) : std::string_view{};
}

}  // namespace circula::ledger
