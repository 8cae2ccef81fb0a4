// The runs of a directory. Their names are all that says which there are: no log and no manifest.
//
// Invariants
//  1. the runs hold the writes from 1 to the newest, each once and in order;
//  2. a run is durable under its name before it is in the list, and before those that it replaces are removed.
// Crash: leaves unfinished files, and runs whose writes another one holds too; load() removes both. A gap is
// E_STORAGE_CORRUPT. Without its newest files a directory is what it was earlier.
// Threads: all functions from any, but load() first and alone.
#pragma once

#include <atomic>
#include <list>
#include <memory>
#include <mutex>

#include "ledger/runs/run.h"
#include "ledger/runs/run_writer.h"

namespace circula::ledger::runs {

class RunList {
 public:
  // It must outlive the runs and writers that it gives out.
  RunList(DiskCalls& disk, std::string directory, std::size_t cache_bytes, PageStyle style);
  ~RunList();

  // REQUIRES: nothing is added to runs that are not compressed.
  [[nodiscard]] Result<void> load(bool is_compressed);
  // They stay readable as long as somebody holds them.
  [[nodiscard]] std::shared_ptr<const Runs> now() const;

  [[nodiscard]] Result<std::unique_ptr<RunWriter>> begin(Writes writes);
  // A run that was finished: the next write, or in the place of the runs that it was merged from.
  [[nodiscard]] Result<void> add(Writes writes);
  // Closes replaced runs that nobody reads any more. That frees their room, and takes too long to leave it to a reader.
  void close_replaced();

  [[nodiscard]] Result<std::uint64_t> free_bytes() const;
  [[nodiscard]] std::uint64_t bytes_written() const { return written_; }

 private:
  struct Replaced {
    RunPtr run;
    Descriptor to_cut;  // open when it is to be freed in steps
  };
  [[nodiscard]] Descriptor open_to_cut(const Run& run) const;

  DiskCalls& disk_;
  const std::string directory_;
  const PageStyle style_;
  const std::unique_ptr<leveldb::Cache> cache_;
  std::atomic<std::uint64_t> written_{0};
  mutable std::mutex mutex_;  // guards the two below
  std::shared_ptr<const Runs> runs_;
  std::list<Replaced> replaced_;
};

}  // namespace circula::ledger::runs
