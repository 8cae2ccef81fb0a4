// Keeps the runs few. A run is merged with all newer ones when these have three times its size together: so a row is
// written again each time that the store has grown fourfold behind it, and a look-up passes a dozen runs or two.
//
// A merge goes in steps, and one of newer runs comes before the rest of an older one: so small runs do not pile up
// behind a merge of gigabytes. A merge takes at most a quarter of the free room; larger ones are left undone.
//
// A removal is dropped once no older run has its key. Otherwise a scan of a list would pass all that ever left it.
// All runs are merged once scans have spent a good part of that merge's cost on passing the remaining removals.
//
// Crash: what was merged so far is lost, and no row. Threads: both functions from any.
#pragma once

#include <atomic>
#include <mutex>
#include <span>

#include "ledger/runs/merged_rows.h"
#include "ledger/runs/run_list.h"

namespace circula::ledger::runs {

// How many of the newest runs are to be merged now, by their sizes, the oldest first. 0: none.
[[nodiscard]] std::size_t due_for_merging(std::span<const std::uint64_t> sizes, std::uint64_t free_bytes);

class Merges {
 public:
  Merges(RunList& list, std::size_t step_bytes) : list_(list), step_bytes_(step_bytes) {}

  // False: there was nothing to do. After an error nothing more is done.
  [[nodiscard]] Result<bool> step();
  // Counts the removals that a scan has passed. Returns whether a merge may be due.
  bool note_passed(std::uint64_t removals);

 private:
  struct Merge {
    Runs older, from;
    Writes writes;
    MergedRows rows;
    std::unique_ptr<RunWriter> writer;
  };
  [[nodiscard]] Result<void> begin_what_is_due();
  [[nodiscard]] Result<void> go_on();

  RunList& list_;
  const std::size_t step_bytes_;
  std::atomic<std::uint64_t> wasted_bytes_{0};  // of scans, since the last merge of all runs
  std::mutex mutex_;                            // guards the two below
  std::vector<Merge> begun_;                    // each of newer runs than the one before it
  Result<void> outcome_;
};

}  // namespace circula::ledger::runs
