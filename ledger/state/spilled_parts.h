// Parts of the state tree whose rows are in a temporary store, so that an audit's memory does not grow with the state.
// Each part is divided into 64 buckets by key hash. The nodes above the buckets stay in memory, 66 MiB at most, and a
// change reads and rehashes a single bucket.
//
// Rows
//   u32be(bucket)    key hash[32] || value hash[32] of each subject, in ascending order
//
// After an error the object must not be used. Threads: one.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>

#include "crypto/state_tree.h"
#include "ledger/storage/storage.h"

namespace circula::ledger {

class SpilledParts {
 public:
  // Recently used buckets stay in memory until they exceed `buffer_bytes`.
  SpilledParts(Storage& store, std::size_t buffer_bytes) : store_(store), buffer_bytes_(buffer_bytes) {}

  [[nodiscard]] bool has(std::size_t part) const { return parts_[part].rows != 0; }
  // REQUIRES: !has(part); `rows` are all of its rows, in ascending order.
  [[nodiscard]] Result<void> add(std::size_t part, std::span<const crypto::StateRow> rows);

  // Both require has() for the key's part.
  [[nodiscard]] Result<bool> contains(const crypto::Digest& key_hash);
  // Inserts or replaces a row, and returns the new head of its part.
  [[nodiscard]] Result<crypto::StatePartHead> put(const crypto::StateRow& row);

 private:
  struct Part {
    std::uint32_t rows = 0;
    std::vector<crypto::StateNode> nodes;  // the root at 1, and the children of n at 2n and 2n + 1
  };
  struct Bucket {
    std::vector<crypto::StateRow> rows;
    bool is_dirty = false;
  };

  // The pointer is valid until the next call.
  [[nodiscard]] Result<Bucket*> load(std::uint32_t number);
  Bucket& buffer(std::uint32_t number, Bucket bucket);
  [[nodiscard]] Result<void> flush_if_full();

  Storage& store_;
  const std::size_t buffer_bytes_;
  std::vector<Part> parts_{crypto::StateTree::kParts};
  boost::unordered_flat_map<std::uint32_t, Bucket> buffered_;
  std::size_t buffered_bytes_ = 0;
};

}  // namespace circula::ledger
