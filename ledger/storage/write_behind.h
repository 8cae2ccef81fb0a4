// Rows that are visible at once and written in few large synced batches: one for each flush, which the caller
// schedules. What is not flushed yet is re-made from chain/ after a crash.
//
// Invariants
//  1. a reader sees whole publications, in order: never half of a block's rows;
//  2. what was set aside together is written in one atomic batch, or not at all;
//  3. rows stay readable from memory until the batch that holds them is durable.
// Threads: one writer calls publish(), set_aside() and flush(). write_aside() may run beside publish(), on another
// thread. Any thread reads.
#pragma once

#include <memory>
#include <optional>
#include <shared_mutex>

#include "ledger/storage/held_rows.h"
#include "ledger/storage/storage.h"

namespace circula::ledger {

class WriteBehind {
 public:
  explicit WriteBehind(Storage& storage) : storage_(storage) {}

  [[nodiscard]] Result<std::optional<Bytes>> get(ByteView key) const;
  [[nodiscard]] Result<void> scan(const KeyRange& range, Direction direction, const RowVisitor& visit) const;
  [[nodiscard]] bool is_in_memory(ByteView key) const;

  void publish(const WriteBatch& rows);
  void publish(ByteView key, ByteView value);
  // Everything that is published. REQUIRES: what was set aside before is written.
  void set_aside();
  [[nodiscard]] Result<void> write_aside();
  // Both, after what may be aside already.
  [[nodiscard]] Result<void> flush();
  [[nodiscard]] std::size_t pending_bytes() const;  // not set aside yet
  // What has been flushed.
  [[nodiscard]] Result<std::unique_ptr<Snapshot>> stored() const { return storage_.snapshot(); }

 private:
  struct Overlay;
  [[nodiscard]] Overlay overlay(const KeyRange& range) const;

  Storage& storage_;
  mutable std::shared_mutex mutex_;  // guards the two below, and what the first points to
  std::shared_ptr<HeldRows> pending_ = std::make_shared<HeldRows>();
  std::shared_ptr<const HeldRows> aside_;  // null: nothing is
};

}  // namespace circula::ledger
