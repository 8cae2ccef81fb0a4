#include "ledger/state/due_queue.h"

#include <map>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/state/state_rows.h"

namespace circula::ledger {
namespace {

// A busy lane costs one seek for each overdue second, so this covers a backlog of about an hour.
constexpr std::size_t kDueSeeksMax = 4096;

// In a row's key, this follows the time.
std::string lane_of(const DueRow& row) {
  return row.owner.empty() ? row.subject.substr(0, row.subject.find('/') + 1) : row.owner + kAfterDueOwner;
}

// The first key after the row or, if its lane is full, after all the lane's rows of that time.
Bytes due_key_after(const DueRow& row, bool is_full) {
  Bytes key = due_row_key(row);
  if (is_full) key.resize(1 + sizeof(row.time_ms) + lane_of(row).size());
  crypto::put_u8(key, 0xff);
  return key;
}

Result<void> add_shares(const State& state, const Limits& limits, std::uint64_t time_ms,
                        std::vector<DueRow>& due) {
  std::map<std::string, std::size_t> taken;
  for (const DueRow& row : due) ++taken[lane_of(row)];
  const auto is_full = [&](const DueRow& row) { return taken[lane_of(row)] >= limits.due_rows_per_member; };
  DueRow last = due.at(due.size() - 1);
  for (std::size_t seeks = 0; seeks < kDueSeeksMax && due.size() < 2 * limits.due_rows_per_block; ++seeks) {
    CIRCULA_TRY(const auto next, state.due_from(due_key_after(last, is_full(last)), time_ms));
    if (!next) break;
    last = *next;
    if (is_full(last)) continue;
    ++taken[lane_of(last)];
    due.push_back(last);
  }
  return {};
}

DueRow with_owner(BlockState& block, const Rules& rules, DueRow row) {
  const SubjectPtr subject = block.subject(row.subject);
  if (!subject) return row;
  for (const DueRow& derived : rules.due_rows(row.subject, subject->fields)) row.owner = derived.owner;
  return row;
}

Result<void> assign_owners(const State& state, BlockState& block, const Rules& rules) {
  CIRCULA_TRY(const auto stored, state.due_until(UINT64_MAX - 1, SIZE_MAX));
  for (const DueRow& row : stored) {
    const DueRow owned = with_owner(block, rules, row);
    if (owned == row) continue;
    block.changes().due[row] = false;
    block.changes().due[owned] = true;
  }
  return {};
}

}  // namespace

Result<std::vector<DueRow>> take_deadlines(const State& state, BlockState& block, const Rules& previous,
                                           const Rules& rules, std::uint64_t time_ms) {
  CIRCULA_TRY(auto due, state.due_until(time_ms, rules.limits().due_rows_per_block));
  if (!rules.has(Feature::kFairShares)) return due;
  if (!previous.has(Feature::kFairShares)) {
    CIRCULA_TRY(assign_owners(state, block, rules));
    for (DueRow& row : due) row = with_owner(block, rules, row);
  } else if (due.size() == rules.limits().due_rows_per_block) {
    CIRCULA_TRY(add_shares(state, rules.limits(), time_ms, due));
  }
  return due;
}

}  // namespace circula::ledger
