#include "ledger/storage/write_behind.h"

#include <algorithm>
#include <cassert>
#include <mutex>
#include <vector>

#include "crypto/encoding.h"

namespace circula::ledger {

// The changed rows of a range as they were at one moment, in order.
struct WriteBehind::Overlay {
  std::shared_ptr<const HeldRows> pending, aside;  // have the bytes
  HeldRows::Rows rows;
};

namespace {

bool precedes(ByteView left, ByteView right) { return crypto::as_text(left) < crypto::as_text(right); }

// Hands out the rows of two ordered sources as one; a changed row hides the stored one of the same key.
class Merge {
 public:
  Merge(const HeldRows::Rows& changes, Direction direction, const RowVisitor& visit)
      : changes_(changes), forward_(direction == Direction::kForward), visit_(visit) {}

  bool stored(ByteView key, ByteView value) {
    while (!at_end() && (forward_ ? precedes(current().key, key) : precedes(key, current().key))) {
      if (!emit()) return false;
    }
    return !at_end() && std::ranges::equal(key, current().key) ? emit() : visit_(key, value);
  }
  void rest() {
    while (!at_end() && emit()) continue;
  }

 private:
  [[nodiscard]] bool at_end() const { return done_ == changes_.size(); }
  [[nodiscard]] const HeldRows::Row& current() const {
    return changes_[forward_ ? done_ : changes_.size() - 1 - done_];
  }
  bool emit() {
    const HeldRows::Row& row = current();
    ++done_;
    return !row.value || visit_(row.key, *row.value);
  }

  const HeldRows::Rows& changes_;
  const bool forward_;
  const RowVisitor& visit_;
  std::size_t done_ = 0;
};

}  // namespace

Result<std::optional<Bytes>> WriteBehind::get(ByteView key) const {
  {
    const std::shared_lock lock(mutex_);
    auto row = pending_->find(key);
    if (!row && aside_) row = aside_->find(key);
    if (row) return row->value ? std::optional(Bytes(row->value->begin(), row->value->end())) : std::nullopt;
  }
  // A row that a flush moves to the storage meanwhile is found there: it leaves memory after it is durable.
  return storage_.get(key);
}

bool WriteBehind::is_in_memory(ByteView key) const {
  const std::shared_lock lock(mutex_);
  return pending_->find(key) || (aside_ && aside_->find(key));
}

WriteBehind::Overlay WriteBehind::overlay(const KeyRange& range) const {
  const std::shared_lock lock(mutex_);
  Overlay overlay{pending_, aside_, pending_->within(range)};
  if (!aside_) return overlay;
  const HeldRows::Rows earlier = aside_->within(range);
  HeldRows::Rows both;
  // Of two rows of one key the first source has the one that counts.
  std::ranges::set_union(overlay.rows, earlier, std::back_inserter(both), precedes, &HeldRows::Row::key,
                         &HeldRows::Row::key);
  overlay.rows = std::move(both);
  return overlay;
}

Result<void> WriteBehind::scan(const KeyRange& range, Direction direction, const RowVisitor& visit) const {
  // The overlay is made before the storage is looked at: a row that is flushed in between is then seen in
  // both, with one value.
  const Overlay changes = overlay(range);
  Merge merge(changes.rows, direction, visit);
  bool more = true;
  auto scanned = storage_.scan(range, direction, [&](ByteView key, ByteView value) {
    more = merge.stored(key, value);
    return more;
  });
  if (!scanned) return scanned;
  if (more) merge.rest();
  return {};
}

void WriteBehind::publish(const WriteBatch& rows) {
  const std::unique_lock lock(mutex_);
  pending_->add(rows);
}

void WriteBehind::publish(ByteView key, ByteView value) {
  const std::unique_lock lock(mutex_);
  pending_->add({key, value});
}

void WriteBehind::set_aside() {
  const std::unique_lock lock(mutex_);
  assert(!aside_);
  if (pending_->empty()) return;
  aside_ = std::exchange(pending_, std::make_shared<HeldRows>(pending_->keys() + pending_->keys() / 8));
}

Result<void> WriteBehind::write_aside() {
  std::shared_ptr<const HeldRows> rows;  // freed after the lock below
  {
    const std::shared_lock lock(mutex_);
    rows = aside_;
  }
  if (!rows) return {};
  if (auto written = storage_.write(WriteBatch(rows->within(KeyRange::all()), rows)); !written)
    return written;
  const std::unique_lock lock(mutex_);
  aside_.reset();
  return {};
}

Result<void> WriteBehind::flush() {
  if (auto earlier = write_aside(); !earlier) return earlier;
  set_aside();
  return write_aside();
}

std::size_t WriteBehind::pending_bytes() const {
  const std::shared_lock lock(mutex_);
  return pending_->bytes();
}

}  // namespace circula::ledger
