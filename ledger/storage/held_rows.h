// Changed rows in memory. A block has thousands of small ones, and few of them are ever asked for in order: so they are
// found by a hash, and sorted only when somebody scans or writes them.
//
// Invariants: 1. the last change of a key counts; 2. bytes that were added stay where they are, and as they
// are, as long as this object: whoever keeps it may look at them while others add rows.
// Threads: one adds at a time, and nobody reads meanwhile; any number read at once.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "ledger/storage/storage.h"

namespace circula::ledger {

class HeldRows {
 public:
  using Row = WriteBatch::Change;
  using Rows = std::vector<Row>;

  explicit HeldRows(std::size_t expected_keys = 0);
  ~HeldRows();

  void add(const Row& row);
  void add(const WriteBatch& rows);

  [[nodiscard]] std::optional<Row> find(ByteView key) const;
  [[nodiscard]] Rows within(const KeyRange& range) const;  // ascending by key
  [[nodiscard]] std::size_t keys() const;
  [[nodiscard]] bool empty() const { return keys() == 0; }
  [[nodiscard]] std::size_t bytes() const;  // of all that was added

 private:
  struct Inside;
  const std::unique_ptr<Inside> inside_;
};

}  // namespace circula::ledger
