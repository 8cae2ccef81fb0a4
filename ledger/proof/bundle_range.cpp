#include "ledger/proof/bundle_range.h"

#include <algorithm>
#include <set>

namespace circula::ledger {
namespace {

// On which side of the question's bounds a leaf stands.
enum class Side { kBefore, kInside, kAfter, kUnknown };

Side side_of(const Bundle& bundle, const HistoryRow& leaf) {
  const BlockEntry* block = block_of(bundle, leaf);
  if (block == nullptr) return Side::kUnknown;
  if (const auto* period = std::get_if<AskPeriod>(&bundle.question)) {
    if (block->time_ms < period->from_ms) return Side::kBefore;
    return block->time_ms < period->to_ms ? Side::kInside : Side::kAfter;
  }
  if (const auto* before = std::get_if<AskBefore>(&bundle.question)) {
    return block->time_ms < before->before_ms ? Side::kInside : Side::kAfter;
  }
  if (const auto* height = std::get_if<AskHeight>(&bundle.question)) {
    return block->height <= height->height ? Side::kInside : Side::kAfter;
  }
  if (const auto* up_to = std::get_if<AskHistoryTo>(&bundle.question)) {
    return block->height <= up_to->height ? Side::kInside : Side::kAfter;
  }
  return Side::kInside;
}

bool asks_for_all(const Bundle& bundle) {
  return std::holds_alternative<AskState>(bundle.question) ||
         std::holds_alternative<AskHistory>(bundle.question);
}

// Of a history up to a height nothing stands before it, so that it must begin with event 0.
Result<void> check_period(const Bundle& bundle, std::uint64_t count) {
  const std::vector<HistoryRow>& leaves = bundle.leaves;
  const auto at = [&](std::size_t number) { return side_of(bundle, leaves[number]); };
  const std::size_t size = leaves.size();
  if (at(0) != Side::kBefore && leaves.front().seq != 0) {
    return proof_error("the event before the period is missing");
  }
  if (at(size - 1) != Side::kAfter && leaves.back().seq + 1 != count) {
    return proof_error("the event after the period is missing");
  }
  if (size > 1 && (at(1) == Side::kBefore || at(size - 2) == Side::kAfter)) {
    return proof_error("the bundle has more than one event before or after the period");
  }
  return {};
}

Result<void> check_as_of(const Bundle& bundle, std::uint64_t count) {
  const std::vector<HistoryRow>& leaves = bundle.leaves;
  if (leaves.size() > 2) return proof_error("an as-of bundle must contain one or two events");
  const Side first = side_of(bundle, leaves.front());
  if (leaves.size() == 2) {
    if (first == Side::kInside && side_of(bundle, leaves.back()) == Side::kAfter) return {};
    return proof_error("the two events are not on opposite sides of the requested point");
  }
  if (first == Side::kInside && leaves.front().seq + 1 != count)
    return proof_error("the next event is missing");
  if (first == Side::kAfter && leaves.front().seq != 0) return proof_error("the previous event is missing");
  return {};
}

}  // namespace

std::vector<std::size_t> outermost(const Bundle& bundle) {
  if (asks_for_all(bundle) || bundle.leaves.empty()) return {};
  const std::size_t size = bundle.leaves.size();
  std::set<std::size_t> places{size - 1};
  if (size > 1) places.insert(size - 2);
  if (!std::holds_alternative<AskHistoryTo>(bundle.question)) {
    places.insert(0);
    if (size > 1) places.insert(1);
  }
  return {places.begin(), places.end()};
}

const BlockEntry* block_of(const Bundle& bundle, const HistoryRow& leaf) {
  for (const BlockProof& block : bundle.blocks) {
    if (block.entry.first <= leaf.log_index && leaf.log_index - block.entry.first < block.entry.entries) {
      return &block.entry;
    }
  }
  return nullptr;
}

std::span<const HistoryRow> answer_leaves(const Bundle& bundle) {
  std::span<const HistoryRow> leaves = bundle.leaves;
  if (leaves.empty() || asks_for_all(bundle)) return leaves;
  if (side_of(bundle, leaves.front()) == Side::kBefore) leaves = leaves.subspan(1);
  if (!leaves.empty() && side_of(bundle, leaves.back()) == Side::kAfter)
    leaves = leaves.first(leaves.size() - 1);
  return leaves;
}

Result<void> check_range(const Bundle& bundle, std::uint64_t count) {
  std::set<std::uint64_t> heights;
  for (const std::size_t number : outermost(bundle)) {
    const BlockEntry* block = block_of(bundle, bundle.leaves[number]);
    if (block == nullptr) {
      return proof_error(UserMessage("the block of event {} is missing", bundle.leaves[number].seq));
    }
    heights.insert(block->height);
  }
  if (!std::equal(
          heights.begin(), heights.end(), bundle.blocks.begin(), bundle.blocks.end(),
          [](std::uint64_t height, const BlockProof& block) { return height == block.entry.height; })) {
    return proof_error("the bundle must list exactly the blocks of its outermost events, in order");
  }
  const bool as_of = std::holds_alternative<AskBefore>(bundle.question) ||
                     std::holds_alternative<AskHeight>(bundle.question);
  return as_of ? check_as_of(bundle, count) : check_period(bundle, count);
}

}  // namespace circula::ledger
