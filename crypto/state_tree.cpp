#include "crypto/state_tree.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "crypto/hash.h"

namespace circula::crypto {

StateTree::StateTree() : nodes_(2 * kParts, empty_state_node()), parts_(kParts), lacking_(kParts) {}

StateTree::StateTree(std::span<const StateRow> rows) : StateTree() {
  std::vector<HashedStateChange> changes;
  changes.reserve(rows.size());
  for (const StateRow& row : rows) changes.push_back({row.key_hash, row.value_hash});
  apply(changes);
}

StateTree::StateTree(std::span<const StatePartHead> heads) : StateTree() {
  assert(heads.size() == kParts);
  for (std::size_t part = 0; part < kParts; ++part) {
    nodes_[kParts + part] = heads[part].node();
    lacking_[part] = heads[part].rows;
    rows_ += heads[part].rows;
  }
  for (std::size_t at = kParts; --at != 0;) nodes_[at] = state_node_over(nodes_[2 * at], nodes_[2 * at + 1]);
}

std::size_t StateTree::part_of(const Digest& key_hash) {
  const unsigned first = key_hash[0] << 8 | key_hash[1];
  return first >> (16 - kLevels);
}

StatePartHead StateTree::head(std::size_t part) const {
  const std::size_t rows = lacks(part) ? lacking_[part] : parts_[part].size();
  return {static_cast<std::uint32_t>(rows), nodes_[kParts + part].hash};
}

bool StateTree::fill(std::size_t part, std::span<const StateRow> rows) {
  assert(lacks(part));
  StatePart filled({rows.begin(), rows.end()});
  if (rows.size() != lacking_[part] || filled.node() != nodes_[kParts + part]) return false;
  parts_[part] = std::move(filled);
  lacking_[part] = 0;
  return true;
}

StatePart StateTree::evict(std::size_t part) {
  assert(!lacks(part));
  lacking_[part] = head(part).rows;
  return std::exchange(parts_[part], {});
}

void StateTree::set_heads(const std::map<std::size_t, StatePartHead>& heads) {
  std::vector<std::size_t> touched;
  for (const auto& [part, head] : heads) {
    assert(lacks(part));
    rows_ = rows_ - lacking_[part] + head.rows;
    lacking_[part] = head.rows;
    touched.push_back(kParts + part);
    nodes_[touched.back()] = head.node();
  }
  rehash_above(std::move(touched));
}

void StateTree::apply(std::span<const StateChange> changes) {
  std::vector<HashedStateChange> hashed;
  hashed.reserve(changes.size());
  for (const StateChange& change : changes) {
    assert(!change.key.empty());
    assert(!change.value || !change.value->empty());
    hashed.push_back(
        {sha256(change.key), change.value ? std::optional(sha256(*change.value)) : std::nullopt});
  }
  apply(hashed);
}

void StateTree::apply(std::span<const HashedStateChange> changes) {
  std::vector<const HashedStateChange*> sorted;
  sorted.reserve(changes.size());
  for (const HashedStateChange& change : changes) sorted.push_back(&change);
  // Stable, so that the last change of a key is applied last.
  std::ranges::stable_sort(sorted, {}, [](const HashedStateChange* change) { return change->key_hash; });

  std::vector<std::size_t> touched;  // ascending node numbers of one level, each once
  for (auto change = sorted.begin(); change != sorted.end();) {
    const std::size_t number = part_of((*change)->key_hash);
    const auto end = std::find_if(change, sorted.end(),
                                  [number](const auto* next) { return part_of(next->key_hash) != number; });
    assert(!lacks(number));
    StatePart& part = parts_[number];
    rows_ -= part.size();
    part.apply({change, end});
    rows_ += part.size();
    touched.push_back(kParts + number);
    nodes_[touched.back()] = part.node();
    change = end;
  }
  rehash_above(std::move(touched));
}

void StateTree::rehash_above(std::vector<std::size_t> touched) {
  for (unsigned level = kLevels; level-- > 0;) {
    for (std::size_t& at : touched) at >>= 1;
    touched.erase(std::unique(touched.begin(), touched.end()), touched.end());
    for (const std::size_t at : touched) nodes_[at] = state_node_over(nodes_[2 * at], nodes_[2 * at + 1]);
  }
}

std::size_t StateTree::end_of_way(const Digest& key_hash) const {
  std::size_t at = 1;
  for (unsigned depth = 0; depth < kLevels && nodes_[at].kind == StateNode::Kind::kInner; ++depth)
    at = 2 * at + (is_right(key_hash, depth) ? 1 : 0);
  return at;
}

// A leaf is the only row below it: that may stand in another part than the key would.
std::size_t StateTree::part_below(std::size_t node) const {
  while (node < kParts) node = nodes_[2 * node].kind == StateNode::Kind::kEmpty ? 2 * node + 1 : 2 * node;
  return node - kParts;
}

std::size_t StateTree::part_to_prove(const Digest& key_hash) const {
  return part_below(end_of_way(key_hash));
}

StateProof StateTree::prove(std::string_view key) const {
  const Digest key_hash = sha256(key);
  const std::size_t end = end_of_way(key_hash);
  StateProof proof;
  for (int level = std::bit_width(end) - 1; level-- > 0;)
    proof.siblings.push_back(nodes_[(end >> level) ^ 1].hash);
  if (nodes_[end].kind == StateNode::Kind::kEmpty) return proof;
  const std::size_t part = part_below(end);
  assert(!lacks(part));
  parts_[part].prove(key_hash, proof);
  return proof;
}

std::vector<StateNode> StateTree::level(unsigned level) const {
  assert(level <= kLevels);
  const auto first = nodes_.begin() + (std::ptrdiff_t{1} << level);
  return {first, first + (std::ptrdiff_t{1} << level)};
}

bool StateTree::contains(std::string_view key) const { return contains_hash(sha256(key)); }

bool StateTree::contains_hash(const Digest& key_hash) const {
  const std::size_t part = part_of(key_hash);
  assert(!lacks(part));
  return parts_[part].find(key_hash) != nullptr;
}

}  // namespace circula::crypto
