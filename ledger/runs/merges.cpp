#include "ledger/runs/merges.h"

#include <algorithm>
#include <numeric>

#include "crypto/try.h"

namespace circula::ledger::runs {
namespace {

constexpr std::uint64_t kNewerTimes = 3;
constexpr std::uint64_t kSmallestBytes =
    16 << 10;                                // smaller runs count as this large: each costs a look-up as much
constexpr std::uint64_t kFreeTimes = 4;      // three stores may merge at once
constexpr std::uint64_t kPassedMin = 1'000;  // fewer removals do not delay a scan
// Passing a removal takes as long as merging some tens of bytes. The merge comes earlier, because nobody waits for it.
constexpr std::uint64_t kWastedBytesPerRemoval = 256;

Result<bool> any_may_have(const Runs& runs, ByteView key) {
  for (const RunPtr& run : runs) {
    if (auto may = run->may_have(key); !may || *may) return may;
  }
  return false;
}

}  // namespace

std::size_t due_for_merging(std::span<const std::uint64_t> sizes, std::uint64_t free_bytes) {
  std::size_t due = 0;
  std::uint64_t newer = 0;
  std::uint64_t together = 0;
  for (std::size_t count = 1; count <= sizes.size(); ++count) {
    const std::uint64_t bytes = sizes[sizes.size() - count];
    together += bytes;
    if (together > free_bytes / kFreeTimes) break;
    const std::uint64_t weight = std::max(bytes, kSmallestBytes);
    if (newer >= kNewerTimes * weight) due = count;
    newer += weight;
  }
  return due;
}

Result<bool> Merges::step() {
  const std::lock_guard lock(mutex_);
  list_.close_replaced();
  if (outcome_) outcome_ = begin_what_is_due();
  if (outcome_ && begun_.empty()) return false;
  if (outcome_) outcome_ = go_on();
  if (!outcome_) return outcome_.error();
  return true;
}

bool Merges::note_passed(std::uint64_t removals) {
  if (removals < kPassedMin) return false;
  wasted_bytes_ += removals * kWastedBytesPerRemoval;
  return true;
}

Result<void> Merges::begin_what_is_due() {
  const auto runs = list_.now();
  const std::uint64_t busy_to = begun_.empty() ? 0 : begun_.back().writes.last;
  std::vector<std::uint64_t> sizes;
  for (const RunPtr& run : *runs) {
    if (run->writes().first > busy_to) sizes.push_back(run->bytes());
  }
  const auto free = list_.free_bytes();
  if (!free) return free.error();
  const std::uint64_t bytes = std::reduce(sizes.begin(), sizes.end());
  const bool is_all_due =
      begun_.empty() && sizes.size() > 1 && bytes <= std::min(wasted_bytes_.load(), *free / kFreeTimes);
  const std::size_t due = is_all_due ? sizes.size() : due_for_merging(sizes, *free);
  if (due == 0) return {};
  const auto first = runs->end() - static_cast<std::ptrdiff_t>(due);
  Runs from(first, runs->end());
  const Writes writes{from.front()->writes().first, from.back()->writes().last};
  auto rows = MergedRows::start(from, KeyRange::all(), Direction::kForward);
  if (!rows) return rows.error();
  auto writer = list_.begin(writes);
  if (!writer) return writer.error();
  begun_.push_back(
      {Runs(runs->begin(), first), std::move(from), writes, std::move(*rows), std::move(*writer)});
  return {};
}

Result<void> Merges::go_on() {
  Merge& merge = begun_.back();
  for (std::size_t bytes = 0; !merge.rows.at_end();) {
    if (bytes >= step_bytes_) return {};
    const Change& row = merge.rows.row();
    bytes += row.key.size() + (row.value ? row.value->size() : 0);
    CIRCULA_TRY(const bool is_needed, row.value ? true : any_may_have(merge.older, row.key));
    if (is_needed) {
      if (auto added = merge.writer->add(row); !added) return added;
    }
    if (auto stepped = merge.rows.step(); !stepped) return stepped;
  }
  if (auto finished = merge.writer->finish(); !finished) return finished;
  const Writes writes = merge.writes;
  if (merge.older.empty()) wasted_bytes_ = 0;
  begun_.pop_back();
  return list_.add(writes);
}

}  // namespace circula::ledger::runs
