#include "crypto/state_part.h"

#include <algorithm>

namespace circula::crypto {
namespace {

// Between one and two rows under a lowest node: fewer would store empty nodes, more would hash neighbours anew.
constexpr std::size_t kRowsPerNode = 2;

// The `count` bits behind those that all rows of a part share.
std::uint64_t next_bits(const Digest& key_hash, unsigned count) {
  return count == 0 ? 0 : (first_u64be(key_hash.data()) << StatePart::kDepth) >> (64 - count);
}

// Hashes are spread evenly, so their bits tell about where a row stands. Halving would wait for memory at each step.
std::ptrdiff_t rows_before(std::span<const StateRow> rows, const Digest& key_hash) {
  constexpr unsigned kBits = 16;
  constexpr int kStepsMax = 16;  // then somebody has crowded a place, or the part is very large
  auto row = rows.begin() + static_cast<std::ptrdiff_t>(next_bits(key_hash, kBits) * rows.size() >> kBits);
  for (int steps = 0; steps < kStepsMax; ++steps) {
    const bool is_early = row != rows.end() && row->key_hash < key_hash;
    const bool is_late = row != rows.begin() && std::prev(row)->key_hash >= key_hash;
    if (!is_early && !is_late) return row - rows.begin();
    row += is_early ? 1 : -1;
  }
  return std::ranges::lower_bound(rows, key_hash, {}, &StateRow::key_hash) - rows.begin();
}

}  // namespace

StateNode StatePartHead::node() const {
  if (rows == 0) return empty_state_node();
  return {rows == 1 ? StateNode::Kind::kLeaf : StateNode::Kind::kInner, hash};
}

StatePart::StatePart(std::vector<StateRow> rows) : rows_(std::move(rows)) {
  if (!rows_.empty()) make_nodes();
}

void StatePart::apply(std::span<const HashedStateChange* const> changes) {
  for (const HashedStateChange* change : changes) change_row(*change);
  if (nodes_.empty() || rows_.size() > kRowsPerNode << levels_) return make_nodes();
  for (std::size_t i = 0; i < changes.size(); ++i) {
    std::size_t place = place_of(changes[i]->key_hash, levels_);
    if (i + 1 < changes.size() && place_of(changes[i + 1]->key_hash, levels_) == place) continue;
    nodes_[place] = state_node(rows_at(place, levels_), kDepth + levels_);
    while ((place >>= 1) != 0) nodes_[place] = state_node_over(nodes_[2 * place], nodes_[2 * place + 1]);
  }
}

const StateRow* StatePart::find(const Digest& key_hash) const {
  const auto row = rows_.begin() + rows_before(rows_, key_hash);
  return row != rows_.end() && row->key_hash == key_hash ? &*row : nullptr;
}

void StatePart::prove(const Digest& key_hash, StateProof& proof) const {
  if (rows_.empty()) return;
  unsigned level = 0;
  while (level < levels_ && nodes_[place_of(key_hash, level)].kind == StateNode::Kind::kInner)
    proof.siblings.push_back(nodes_[place_of(key_hash, ++level) ^ 1].hash);
  std::span<const StateRow> rows = rows_at(place_of(key_hash, level), level);
  for (unsigned depth = kDepth + level; rows.size() > 1; ++depth) {
    const std::size_t split = split_at(rows, depth);
    const bool right = is_right(key_hash, depth);
    proof.siblings.push_back(state_node(right ? rows.first(split) : rows.subspan(split), depth + 1).hash);
    rows = right ? rows.subspan(split) : rows.first(split);
  }
  if (!rows.empty() && rows.front().key_hash != key_hash) proof.other = rows.front();
}

void StatePart::change_row(const HashedStateChange& change) {
  const std::ptrdiff_t place = rows_before(rows_, change.key_hash);
  const auto row = rows_.begin() + place;
  const bool there = row != rows_.end() && row->key_hash == change.key_hash;
  if (there && change.value_hash) {
    row->value_hash = *change.value_hash;
  } else if (there) {
    rows_.erase(row);
  } else if (change.value_hash) {
    // By a quarter, not twofold: there are some ten thousand parts, and half of each would stand empty.
    if (rows_.size() == rows_.capacity()) rows_.reserve(rows_.size() + rows_.size() / 4 + 2);
    rows_.insert(rows_.begin() + place, StateRow{change.key_hash, *change.value_hash});
  }
}

std::size_t StatePart::place_of(const Digest& key_hash, unsigned level) const {
  return (std::size_t{1} << level) + next_bits(key_hash, level);
}

std::span<const StateRow> StatePart::rows_at(std::size_t place, unsigned level) const {
  const std::uint64_t bits = place - (std::size_t{1} << level);
  const auto rows = std::ranges::equal_range(
      rows_, bits, {}, [level](const StateRow& row) { return next_bits(row.key_hash, level); });
  return {rows.begin(), rows.end()};
}

void StatePart::make_nodes() {
  while (rows_.size() > kRowsPerNode << levels_) ++levels_;
  nodes_.assign(std::size_t{2} << levels_, empty_state_node());
  const std::size_t lowest = std::size_t{1} << levels_;
  for (std::size_t place = lowest; place < 2 * lowest; ++place)
    nodes_[place] = state_node(rows_at(place, levels_), kDepth + levels_);
  for (std::size_t place = lowest; --place != 0;)
    nodes_[place] = state_node_over(nodes_[2 * place], nodes_[2 * place + 1]);
}

}  // namespace circula::crypto
