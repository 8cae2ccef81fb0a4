// A Merkle tree of the log's shape, with any hash function. All levels are in memory, so a path costs no hashing.
//
// Thread rule: values.
#pragma once

#include "crypto/merkle.h"

namespace circula::crypto {

class WholeTree {
 public:
  // REQUIRES: at least one leaf.
  WholeTree(std::vector<Digest> leaves, NodeHash node);

  // REQUIRES: `index` is that of a leaf.
  [[nodiscard]] Inclusion inclusion(std::size_t index) const;

 private:
  std::vector<std::vector<Digest>> levels_;  // from the leaves up
};

}  // namespace circula::crypto
