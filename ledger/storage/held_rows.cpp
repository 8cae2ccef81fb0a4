#include "ledger/storage/held_rows.h"

#include <algorithm>
#include <boost/sort/pdqsort/pdqsort.hpp>
#include <boost/unordered/unordered_flat_set.hpp>
#include <mutex>

#include "ledger/storage/seeded_hash.h"

namespace circula::ledger {
namespace {

// One for each key. Its bytes stand behind it, and its first value behind those: one wait for memory brings all.
struct HeldRow {
  [[nodiscard]] HeldRows::Row row() const {
    return {key, value == nullptr ? std::nullopt : std::optional(ByteView(value, value_bytes))};
  }

  ByteView key;
  const std::uint8_t* value = nullptr;  // null: removed
  std::size_t value_bytes = 0;
};

// With its hash, so that a table that grows looks at no key.
struct HashedRow {
  explicit HashedRow(HeldRow& of) : hash(SeededHash()(of.key)), row(&of) {}

  bool operator==(const HashedRow& other) const {
    return hash == other.hash && crypto::as_text(row->key) == crypto::as_text(other.row->key);
  }
  friend std::size_t hash_value(const HashedRow& hashed) { return hashed.hash; }

  std::size_t hash;
  HeldRow* row;
};

// Sixteen bytes of a key as numbers, with zeros behind its end.
struct KeyPiece {
  static constexpr std::size_t kBytes = 16;

  KeyPiece(ByteView key, std::size_t from) {
    std::array<std::uint8_t, kBytes> bytes{};
    const ByteView rest = key.subspan(std::min(from, key.size()));
    std::copy_n(rest.data(), std::min(rest.size(), kBytes), bytes.data());
    high = crypto::first_u64be(bytes.data());
    low = crypto::first_u64be(bytes.data() + sizeof high);
  }
  auto operator<=>(const KeyPiece&) const = default;

  std::uint64_t high = 0;
  std::uint64_t low = 0;
};

// Most keys differ in their first piece, which then spares a look at them.
struct OrderedRow {
  explicit OrderedRow(const HeldRow& of) : piece(of.key, 0), row(&of) {}

  bool operator<(const OrderedRow& other) const {
    return piece != other.piece ? piece < other.piece
                                : crypto::as_text(row->key) < crypto::as_text(other.row->key);
  }

  KeyPiece piece;
  const HeldRow* row;
};

// Piece by piece: the keys of one list begin alike, and each comparison would wait for two of them.
// REQUIRES: the rows have their pieces at `from`, and are equal before. They have them again afterwards.
void sort_by_pieces(std::span<OrderedRow> rows, std::size_t from) {
  boost::sort::pdqsort(rows.begin(), rows.end(), [](const OrderedRow& left, const OrderedRow& right) {
    return left.piece < right.piece;
  });
  const std::size_t next = from + KeyPiece::kBytes;
  while (!rows.empty()) {
    const KeyPiece piece = rows.front().piece;
    const std::span<OrderedRow> alike(
        rows.begin(), std::ranges::find_if(rows, [&](const OrderedRow& one) { return one.piece != piece; }));
    rows = rows.subspan(alike.size());
    if (alike.size() == 1) continue;
    if (std::ranges::all_of(alike, [next](const OrderedRow& one) { return one.row->key.size() <= next; })) {
      std::sort(alike.begin(), alike.end());  // they differ in the zeros at their ends
      continue;
    }
    for (OrderedRow& one : alike) one.piece = KeyPiece(one.row->key, next);
    sort_by_pieces(alike, next);
    for (OrderedRow& one : alike) one.piece = piece;
  }
}

// Rows in sorted stretches, each more than twice as long as the next, and behind them those that came since the last
// question. So asking often sorts a row no more often than asking once.
class RowOrder {
 public:
  void reserve(std::size_t rows) { rows_.reserve(rows); }
  void add(const HeldRow& row) { rows_.emplace_back(row); }

  std::vector<OrderedRow> within(const KeyRange& range) {
    const HeldRow first{range.begin};
    const HeldRow behind{range.end};
    std::vector<OrderedRow> found;
    const std::lock_guard lock(mutex_);
    sort_newest();
    for (std::size_t stretch = ends_.size() - 1; stretch-- > 0;) {
      const auto from = std::lower_bound(begin_of(stretch), begin_of(stretch + 1), OrderedRow(first));
      const auto to = range.end.empty() ? begin_of(stretch + 1)
                                        : std::lower_bound(from, begin_of(stretch + 1), OrderedRow(behind));
      const auto added = found.insert(found.end(), from, to);
      std::inplace_merge(found.begin(), added, found.end());
    }
    return found;
  }

 private:
  std::vector<OrderedRow>::iterator begin_of(std::size_t stretch) { return rows_.begin() + ends_[stretch]; }

  void sort_newest() {
    if (ends_.back() == std::ssize(rows_)) return;
    sort_by_pieces({begin_of(ends_.size() - 1), rows_.end()}, 0);
    while (ends_.size() > 1) {
      const auto earlier = begin_of(ends_.size() - 2);
      const auto newest = begin_of(ends_.size() - 1);
      if (newest - earlier > 2 * (rows_.end() - newest)) break;
      std::inplace_merge(earlier, newest, rows_.end());
      ends_.pop_back();
    }
    ends_.push_back(std::ssize(rows_));
  }

  std::mutex mutex_;  // between readers
  std::vector<OrderedRow> rows_;
  std::vector<std::ptrdiff_t> ends_{0};  // 0, then that of each stretch
};

// Memory that is freed all at once. Its pieces have one size, so the allocator reuses those of the previous flush. Ever
// larger ones would come from the kernel, which clears them first.
class RowMemory {
 public:
  // Never null, also for no bytes. Aligned for a HeldRow.
  std::uint8_t* take(std::size_t bytes) {
    bytes = (bytes / alignof(HeldRow) + 1) * alignof(HeldRow);
    if (bytes > left_.size()) {
      const std::size_t size = std::max(bytes, pieces_.empty() ? kFirstBytes : kPieceBytes);
      left_ = {pieces_.emplace_back(std::make_unique_for_overwrite<std::uint8_t[]>(size)).get(), size};
    }
    return std::exchange(left_, left_.subspan(bytes)).data();
  }

 private:
  static constexpr std::size_t kFirstBytes = 4 << 10, kPieceBytes = 256 << 10;

  std::vector<std::unique_ptr<std::uint8_t[]>> pieces_;
  std::span<std::uint8_t> left_;
};

}  // namespace

struct HeldRows::Inside {
  RowMemory memory;
  boost::unordered_flat_set<HashedRow> by_key;
  RowOrder order;
  std::size_t bytes = 0;
};

HeldRows::HeldRows(std::size_t expected_keys) : inside_(std::make_unique<Inside>()) {
  inside_->by_key.reserve(expected_keys);
  inside_->order.reserve(expected_keys);
}
HeldRows::~HeldRows() = default;

void HeldRows::add(const Row& row) {
  const ByteView value = row.value.value_or(ByteView());
  std::uint8_t* const place = inside_->memory.take(sizeof(HeldRow) + row.key.size() + value.size());
  std::uint8_t* const value_place = std::copy_n(row.key.data(), row.key.size(), place + sizeof(HeldRow));
  std::copy_n(value.data(), value.size(), value_place);
  auto* const held = new (place) HeldRow{{place + sizeof(HeldRow), row.key.size()}};
  const auto [known, is_new] = inside_->by_key.insert(HashedRow(*held));
  if (is_new) inside_->order.add(*held);
  known->row->value = row.value ? value_place : nullptr;
  known->row->value_bytes = value.size();
  inside_->bytes += row.key.size() + known->row->value_bytes;
}

void HeldRows::add(const WriteBatch& rows) {
  for (std::size_t i = 0; i < rows.size(); ++i) add(rows[i]);
}

std::optional<HeldRows::Row> HeldRows::find(ByteView key) const {
  HeldRow wanted{key};
  const auto known = inside_->by_key.find(HashedRow(wanted));
  return known == inside_->by_key.end() ? std::nullopt : std::optional(known->row->row());
}

HeldRows::Rows HeldRows::within(const KeyRange& range) const {
  const std::vector<OrderedRow> ordered = inside_->order.within(range);
  Rows rows;
  rows.reserve(ordered.size());
  for (const OrderedRow& one : ordered) rows.push_back(one.row->row());
  return rows;
}

std::size_t HeldRows::keys() const { return inside_->by_key.size(); }

std::size_t HeldRows::bytes() const { return inside_->bytes; }

}  // namespace circula::ledger
