// The state tree, which is the sparse tree of Diem's JMT with SHA-256: one root over all (key, value) pairs
// of the state.
//
//   root(S, d) = empty if S is empty; the leaf if S has one; otherwise inner of the leaves whose key hash has
//                bit d = 0 and of those with bit d = 1
//
// Layout: the top levels are an implicit binary tree over 2^14 parts (state_part.h), each of which grows by
// itself.
//
// Invariants: 1. the root is a function of the set of pairs alone, not of the order or grouping of changes;
// 2. keys and values are never empty (ICS-23 verifiers reject them): an empty one is a programmer's mistake.
// Thread rule: one writer; readers only between two apply() calls.
// Crash rule: nothing is stored. Whoever keeps the heads of the parts begins with them, and fills in the rows of a
// part when something in it is asked for or changed.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <vector>

#include "crypto/state_part.h"

namespace circula::crypto {

// Sets a key's value, or removes the key. Removing a key that is not there changes nothing. Of several
// changes of one key in a batch the last counts.
struct StateChange {
  std::string_view key;
  std::optional<ByteView> value;
};

class StateTree {
 public:
  static constexpr unsigned kLevels = StatePart::kDepth;
  static constexpr std::size_t kParts = std::size_t{1} << kLevels;

  StateTree();
  explicit StateTree(std::span<const StateRow> rows);
  // Lacks all rows. REQUIRES: as many as there are parts.
  explicit StateTree(std::span<const StatePartHead> heads);

  [[nodiscard]] static std::size_t part_of(const Digest& key_hash);
  [[nodiscard]] StatePartHead head(std::size_t part) const;
  // Whether its rows are still to be filled in. prove(), contains() and apply() REQUIRE those that they look into:
  // the part of the key, for prove() part_to_prove().
  [[nodiscard]] bool lacks(std::size_t part) const { return lacking_[part] != 0; }
  [[nodiscard]] std::size_t part_to_prove(const Digest& key_hash) const;
  // False, and nothing has changed, when these are not its rows. REQUIRES: lacks(part); ascending by key hash.
  [[nodiscard]] bool fill(std::size_t part, std::span<const StateRow> rows);
  // The inverse of fill(): the tree keeps only the head of the part. REQUIRES: !lacks(part).
  StatePart evict(std::size_t part);
  // Updates evicted parts whose rows the caller has changed.
  void set_heads(const std::map<std::size_t, StatePartHead>& heads);

  void apply(std::span<const StateChange> changes);
  void apply(std::span<const HashedStateChange> changes);

  [[nodiscard]] const Digest& root() const { return nodes_[1].hash; }
  [[nodiscard]] std::uint64_t size() const { return rows_; }
  // The 2^level nodes of a level. REQUIRES: level <= kLevels.
  [[nodiscard]] std::vector<StateNode> level(unsigned level) const;

  // A proof of membership when the key is there, of absence when not; contains() tells which.
  [[nodiscard]] StateProof prove(std::string_view key) const;
  [[nodiscard]] bool contains(std::string_view key) const;
  [[nodiscard]] bool contains_hash(const Digest& key_hash) const;

 private:
  // `touched` has the node numbers of the changed parts, in ascending order.
  void rehash_above(std::vector<std::size_t> touched);
  // The node at which the way to a key leaves the top levels.
  [[nodiscard]] std::size_t end_of_way(const Digest& key_hash) const;
  [[nodiscard]] std::size_t part_below(std::size_t node) const;

  std::uint64_t rows_ = 0;
  std::vector<StateNode> nodes_;  // node p of level l at 2^l + p; [0] unused; the last level are the parts'
  std::vector<StatePart> parts_;
  std::vector<std::uint32_t> lacking_;  // rows that are still to be filled in, by part
};

}  // namespace circula::crypto
