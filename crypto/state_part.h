// One of the parts into which the state tree (state_tree.h) falls at a fixed depth: the rows whose key hashes
// begin with the same bits, and the nodes over them.
//
// Layout: the rows stand in one array, ascending. Over them is an implicit binary tree of nodes, the lowest of
// which stand for about two rows each. A part that outgrows its nodes makes all of them anew; since each part
// does so by itself, and at another moment, no block pays for the whole tree.
//
// Threads: as the tree's.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "crypto/state_proof.h"

namespace circula::crypto {

struct HashedStateChange {
  Digest key_hash;
  std::optional<Digest> value_hash;  // none: the key is removed
};

// What the tree needs of a part whose rows are not there.
struct StatePartHead {
  std::uint32_t rows = 0;
  Digest hash = empty_state_root();

  [[nodiscard]] StateNode node() const;
  friend bool operator==(const StatePartHead&, const StatePartHead&) = default;
};

class StatePart {
 public:
  static constexpr unsigned kDepth = 14;  // bits that the rows of a part share

  StatePart() = default;
  // REQUIRES: all of one part, ascending by key hash.
  explicit StatePart(std::vector<StateRow> rows);

  // REQUIRES: all of this part, ascending by key hash; of one key the last change counts.
  void apply(std::span<const HashedStateChange* const> changes);

  [[nodiscard]] std::size_t size() const { return rows_.size(); }
  [[nodiscard]] std::span<const StateRow> rows() const { return rows_; }
  [[nodiscard]] StateNode node() const { return nodes_.empty() ? empty_state_node() : nodes_[1]; }
  [[nodiscard]] const StateRow* find(const Digest& key_hash) const;
  // Adds the siblings on the way to the key, and the other leaf that stands in its place.
  void prove(const Digest& key_hash, StateProof& proof) const;

 private:
  void change_row(const HashedStateChange& change);
  // The node that stands above a key at a level: its number, and its rows.
  [[nodiscard]] std::size_t place_of(const Digest& key_hash, unsigned level) const;
  [[nodiscard]] std::span<const StateRow> rows_at(std::size_t place, unsigned level) const;
  void make_nodes();

  std::vector<StateRow> rows_;
  std::vector<StateNode> nodes_;  // node p of level l at 2^l + p; [0] unused; none while there was no row
  unsigned levels_ = 0;           // below the part's own node
};

}  // namespace circula::crypto
