#include "ledger/storage/storage.h"

#include <algorithm>
#include <limits>

namespace circula::ledger {

WriteBatch::WriteBatch(std::vector<Change> changes, std::shared_ptr<const void> owner)
    : lent_(std::move(changes)), owner_(std::move(owner)) {
  for (const auto& [key, value] : lent_) lent_bytes_ += key.size() + value.value_or(ByteView()).size();
}

void WriteBatch::put(ByteView key, ByteView value) {
  marks_.push_back({content_.size(), key.size(), value.size(), true});
  content_.append_range(key);
  content_.append_range(value);
}

void WriteBatch::remove(ByteView key) {
  marks_.push_back({content_.size(), key.size(), 0, false});
  content_.append_range(key);
}

void WriteBatch::append(const WriteBatch& later) {
  for (std::size_t i = 0; i < later.size(); ++i) {
    const auto [key, value] = later[i];
    value ? put(key, *value) : remove(key);
  }
}

void WriteBatch::clear() {
  lent_.clear();
  lent_bytes_ = 0;
  owner_.reset();
  marks_.clear();
  content_.clear();
}

void WriteBatch::reserve(std::size_t changes, std::size_t bytes) {
  marks_.reserve(changes);
  content_.reserve(bytes);
}

WriteBatch::Change WriteBatch::operator[](std::size_t number) const {
  if (number < lent_.size()) return lent_[number];
  const Mark& mark = marks_[number - lent_.size()];
  const ByteView content = content_;
  Change change{content.subspan(mark.begin, mark.key_bytes), std::nullopt};
  if (mark.is_put) change.value = content.subspan(mark.begin + mark.key_bytes, mark.value_bytes);
  return change;
}

KeyRange KeyRange::prefix(ByteView prefix) {
  KeyRange range{{prefix.begin(), prefix.end()}, {prefix.begin(), prefix.end()}};
  // The first key behind all that begin with the prefix: drop trailing 0xff, add one to what is left.
  while (!range.end.empty() && range.end.back() == std::numeric_limits<std::uint8_t>::max())
    range.end.pop_back();
  if (!range.end.empty()) ++range.end.back();
  return range;
}

bool KeyRange::contains(ByteView key) const {
  const bool below = std::ranges::lexicographical_compare(key, begin);
  return !below && (end.empty() || std::ranges::lexicographical_compare(key, end));
}

namespace {

Result<std::optional<Row>> outermost(const Reader& reader, const KeyRange& range, Direction direction) {
  std::optional<Row> found;
  auto scanned = reader.scan(range, direction, [&](ByteView key, ByteView value) {
    found = Row{{key.begin(), key.end()}, {value.begin(), value.end()}};
    return false;
  });
  if (!scanned) return scanned.error();
  return found;
}

}  // namespace

Result<std::optional<Row>> Reader::first(const KeyRange& range) const {
  return outermost(*this, range, Direction::kForward);
}

Result<std::optional<Row>> Reader::last(const KeyRange& range) const {
  return outermost(*this, range, Direction::kReverse);
}

Result<std::optional<Row>> Reader::last_before(ByteView key) const {
  if (key.empty()) return std::optional<Row>{};  // nothing is smaller, and an empty end would mean no bound
  return last({{}, {key.begin(), key.end()}});
}

}  // namespace circula::ledger
