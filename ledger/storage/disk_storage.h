// What the two stores on disk have in common: LevelDB (leveldb_storage.h) and RocksDB (rocksdb_storage.h). open_store.h
// chooses between them.
//
// E_STORAGE_CORRUPT from opening, get(), scan() or write(): the caller decides. state/ and index/ are
// moved away and built again by execution; chain/ and meta/ put the node in doubt. Opening does not read all rows,
// so what a read or a merge meets later is noted in the file CORRUPT when the options say so, and the directory
// does not open again.
#pragma once

#include <atomic>
#include <string>
#include <vector>

#include "ledger/storage/background_work.h"
#include "ledger/storage/directory.h"
#include "ledger/storage/failure_latch.h"
#include "ledger/storage/storage.h"
#include "ledger/storage/torn_tail.h"

namespace circula::ledger {

// What an instance holds decides how it is tuned.
enum class Instance : std::uint8_t { kChain, kMeta, kState, kIndex, kViews, kScratch };

struct StoreOptions {
  Instance instance = Instance::kState;
  std::string directory;
  std::string quarantine;  // where files go before they are cut; empty: "quarantine" beside the directory
  Versions versions = kVersions;
  FailureListener on_failure;            // also of a failure while it is opened; see failure_latch.h
  DiskCalls* disk = &system_disk();      // must outlive the storage and its snapshots
  BackgroundWork* background = nullptr;  // the same; none: threads of its own
  bool notes_corruption = false;
  // LevelDB's write buffer. 0: the instance's own; tests make it small.
  std::size_t work_bytes = 0;
  // Called on the reading thread, before get() or scan() returns the error.
  FailureListener on_read_failure = {};

  [[nodiscard]] std::string quarantine_directory() const;
};

// Of the files in it; 0 when it is not there.
[[nodiscard]] Result<std::uint64_t> directory_bytes(DiskCalls& disk, const std::string& directory);

class DiskStorage : public Storage {
 public:
  // What was cut off when it was opened: normally nothing, after a crash the write that was in flight.
  [[nodiscard]] virtual std::vector<TornTail> torn_tails() const { return {}; }
  [[nodiscard]] virtual std::uint64_t bytes_written() const = 0;  // to files, merging included
};

// The directory of an open store.
class StoreDirectory {
 public:
  // Locks it, compares its VERSION, and refuses one that was found corrupt.
  [[nodiscard]] static Result<DirectoryLock> take(const StoreOptions& options);

  StoreDirectory(DirectoryLock lock, StoreOptions options)
      : options_(std::move(options)), lock_(std::move(lock)) {}

  [[nodiscard]] const StoreOptions& options() const { return options_; }
  // For a status of LevelDB or RocksDB.
  [[nodiscard]] Error library_error(const std::string& status, bool is_corruption) const;
  // For the next start; when that cannot be written, it meets the corruption again. From any thread.
  [[nodiscard]] Error noted(Error met) const;
  // As noted(), and calls on_read_failure.
  [[nodiscard]] Error read_failed(Error met) const;

 private:
  const StoreOptions options_;
  const DirectoryLock lock_;
  mutable std::atomic<bool> is_noted_{false};
};

}  // namespace circula::ledger
