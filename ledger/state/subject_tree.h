// The state tree over the subjects in state/. A start takes no more of it than the heads of its parts
// (crypto/state_part.h); the subjects of a part are read when one of them is first looked for, changed or proven, or
// by read_ahead().
//
// Rows
//   't' || u16be(group)    of each 4 parts that have subjects, for each that has: u8(its place among them) ||
//                          u32be(subjects) || hash[32]
//
// Invariants
//  1. nodes() is the tree over exactly the subjects that are published, and over those of apply() until they are;
//  2. the heads that a start takes lead to the state root of its block, and the subjects that are read later to
//     their head. Else E_STORAGE_CORRUPT, and the next start reads all subjects.
// Threads: the execution thread's. Crash: heads are written in one batch with the subjects that they stand for. A
// program that leaves them as they were while subjects change leads to another root.
#pragma once

#include <bitset>
#include <functional>
#include <optional>

#include "crypto/state_tree.h"
#include "ledger/state/spilled_parts.h"
#include "ledger/state/subject_cache.h"
#include "ledger/storage/storage.h"
#include "ledger/storage/write_behind.h"

namespace circula::ledger {

// Bounds the memory of a tree (spilled_parts.h). Such a tree cannot prove or remove subjects.
struct TreeSpill {
  Storage* store = nullptr;   // null: the whole tree stays in memory
  std::size_t part_rows = 0;  // a part with more rows moves to `store`
  std::size_t buffer_bytes = 0;
};

class SubjectTree {
 public:
  // `cache` is offered the rows of each part that has been read and matches its head.
  SubjectTree(Storage& storage, const WriteBehind& rows, SubjectCache* cache = nullptr,
              const TreeSpill& spill = {});

  // Told how many subjects have been read; false stops.
  using Progress = std::function<bool(std::uint64_t subjects)>;
  // Before anything else, when there are subjects. Reads all of them when the heads do not lead to `root`, or
  // there is none to compare them with. E_UNAVAILABLE when `progress` stops it.
  [[nodiscard]] Result<void> load(const std::optional<crypto::Digest>& root, const Progress& progress);

  [[nodiscard]] const crypto::StateTree& nodes() const { return nodes_; }
  // Reads some of the parts that have not been needed so far; false: all are here.
  [[nodiscard]] Result<bool> read_ahead();
  [[nodiscard]] Result<bool> contains(const crypto::Digest& key_hash);
  [[nodiscard]] Result<crypto::StateProof> prove(std::string_view key);
  [[nodiscard]] Result<void> apply(std::span<const crypto::HashedStateChange> changes);

  // The rows of the heads that have changed since they were last taken.
  [[nodiscard]] WriteBatch take_heads();

 private:
  static constexpr std::size_t kPartsPerGroup = 4;
  static constexpr std::size_t kGroups = crypto::StateTree::kParts / kPartsPerGroup;

  [[nodiscard]] Result<void> load_heads();
  [[nodiscard]] Result<void> read_all(const Progress& progress);
  [[nodiscard]] Result<void> need(std::size_t part);
  [[nodiscard]] Error misfit(std::size_t part);
  [[nodiscard]] bool is_spilled(std::size_t part) const { return spilled_ && spilled_->has(part); }
  [[nodiscard]] bool is_unread(std::size_t part) const { return nodes_.lacks(part) && !is_spilled(part); }
  [[nodiscard]] Result<void> spill_if_large(std::size_t part);
  [[nodiscard]] Result<void> apply_with_spill(std::span<const crypto::HashedStateChange> changes);

  Storage& storage_;
  const WriteBehind& rows_;
  SubjectCache* cache_;
  std::size_t part_rows_max_;
  std::optional<SpilledParts> spilled_;
  crypto::StateTree nodes_;
  std::bitset<kGroups> changed_;  // groups whose row is another now
  std::size_t whole_below_ = 0;   // no part before this one is unread
  bool fits_ = true;
};

}  // namespace circula::ledger
