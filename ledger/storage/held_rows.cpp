#include "ledger/storage/held_rows.h"

#include <xxhash.h>

#include <algorithm>
#include <boost/unordered/unordered_flat_set.hpp>
#include <deque>
#include <mutex>

#include "crypto/ed25519.h"
#include "crypto/encoding.h"

namespace circula::ledger {
namespace {

// With its hash, so that a table that grows looks at no key.
struct HashedRow {
  explicit HashedRow(HeldRows::Row& of)
      : hash(XXH3_64bits_withSeed(of.key.data(), of.key.size(), seed())), row(&of) {}

  // Authors of records choose parts of keys, and must not be able to crowd one place.
  static std::uint64_t seed() {
    static const std::uint64_t drawn =
        crypto::first_u64be(crypto::random_fixed<std::array<std::uint8_t, sizeof drawn>>().data());
    return drawn;
  }
  bool operator==(const HashedRow& other) const {
    return hash == other.hash && crypto::as_text(row->key) == crypto::as_text(other.row->key);
  }
  friend std::size_t hash_value(const HashedRow& hashed) { return hashed.hash; }

  std::uint64_t hash;
  HeldRows::Row* row;
};

// Most keys differ in their first 16 bytes, which then spare a look at the others.
struct OrderedRow {
  explicit OrderedRow(const HeldRows::Row& of) : row(&of) {
    std::array<std::uint8_t, sizeof head> first{};
    std::ranges::copy(of.key.first(std::min(of.key.size(), first.size())), first.begin());
    head = {crypto::first_u64be(first.data()), crypto::first_u64be(first.data() + sizeof head[0])};
  }

  bool operator<(const OrderedRow& other) const {
    if (head[0] != other.head[0]) return head[0] < other.head[0];
    if (head[1] != other.head[1]) return head[1] < other.head[1];
    return crypto::as_text(row->key) < crypto::as_text(other.row->key);
  }

  std::array<std::uint64_t, 2> head{};
  const HeldRows::Row* row;
};

// Rows in sorted pieces, each more than twice as long as the next, and behind them those that came since the last
// question. So asking often sorts a row no more often than asking once.
class RowOrder {
 public:
  void add(const HeldRows::Row& row) { rows_.emplace_back(row); }

  std::vector<OrderedRow> within(const KeyRange& range) {
    const HeldRows::Row first{range.begin, {}};
    const HeldRows::Row behind{range.end, {}};
    std::vector<OrderedRow> found;
    const std::lock_guard lock(mutex_);
    sort_newest();
    for (std::size_t piece = ends_.size() - 1; piece-- > 0;) {
      const auto from = std::lower_bound(begin_of(piece), begin_of(piece + 1), OrderedRow(first));
      const auto to = range.end.empty() ? begin_of(piece + 1)
                                        : std::lower_bound(from, begin_of(piece + 1), OrderedRow(behind));
      const auto added = found.insert(found.end(), from, to);
      std::inplace_merge(found.begin(), added, found.end());
    }
    return found;
  }

 private:
  std::vector<OrderedRow>::iterator begin_of(std::size_t piece) { return rows_.begin() + ends_[piece]; }

  void sort_newest() {
    if (ends_.back() == std::ssize(rows_)) return;
    std::stable_sort(begin_of(ends_.size() - 1), rows_.end());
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
  std::vector<std::ptrdiff_t> ends_{0};  // 0, then that of each piece
};

}  // namespace

struct HeldRows::Inside {
  std::vector<Bytes> contents;  // of the batches
  std::deque<Row> rows;         // one for each key
  boost::unordered_flat_set<HashedRow> by_key;
  RowOrder order;
  std::size_t bytes = 0;
};

HeldRows::HeldRows() : inside_(std::make_unique<Inside>()) {}
HeldRows::~HeldRows() = default;

void HeldRows::add(const WriteBatch& rows) {
  if (rows.empty()) return;
  const ByteView added = rows.content();
  const std::uint8_t* place = inside_->contents.emplace_back(added.begin(), added.end()).data();
  const auto held = [&](ByteView part) {
    return ByteView(place + (part.data() - added.data()), part.size());
  };
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const Row change = rows[i];
    Row& row = inside_->rows.emplace_back(
        Row{held(change.key), change.value ? std::optional(held(*change.value)) : std::nullopt});
    if (const auto [known, is_new] = inside_->by_key.insert(HashedRow(row)); is_new) {
      inside_->order.add(row);
    } else {
      known->row->value = row.value;
      inside_->rows.pop_back();
    }
  }
  inside_->bytes += added.size();
}

std::optional<HeldRows::Row> HeldRows::find(ByteView key) const {
  Row wanted{key, {}};
  const auto known = inside_->by_key.find(HashedRow(wanted));
  return known == inside_->by_key.end() ? std::nullopt : std::optional(*known->row);
}

HeldRows::Rows HeldRows::within(const KeyRange& range) const {
  const std::vector<OrderedRow> ordered = inside_->order.within(range);
  Rows rows;
  rows.reserve(ordered.size());
  for (const OrderedRow& one : ordered) rows.push_back(*one.row);
  return rows;
}

WriteBatch HeldRows::all() const {
  WriteBatch batch;
  batch.reserve(inside_->rows.size(), inside_->bytes);
  for (const auto& [key, value] : within(KeyRange::all())) {
    value ? batch.put(key, *value) : batch.remove(key);
  }
  return batch;
}

bool HeldRows::empty() const { return inside_->rows.empty(); }

std::size_t HeldRows::bytes() const { return inside_->bytes; }

}  // namespace circula::ledger
