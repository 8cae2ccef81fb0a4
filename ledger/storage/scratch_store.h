// A temporary store: in memory while it is small, then RocksDB in files that have no name. The kernel frees such
// files however the process ends, so no confidential row stays behind. Nothing is synced.
//
// Threads: one writes at a time; any may read meanwhile.
#pragma once

#include <atomic>
#include <memory>
#include <string>

#include "ledger/storage/disk_storage.h"
#include "ledger/storage/memory_storage.h"

namespace circula::ledger {

// $TMPDIR, or else /var/tmp, because /tmp is often held in memory.
[[nodiscard]] std::string scratch_directory();

class ScratchStore final : public Storage {
 public:
  // Moves to `directory` once more than `memory_bytes` have been written. If it cannot create files there, it stays in
  // memory.
  ScratchStore(std::string directory, std::size_t memory_bytes);

  [[nodiscard]] Result<std::optional<Bytes>> get(ByteView key) const override;
  [[nodiscard]] Result<void> scan(const KeyRange& range, Direction direction,
                                  const RowVisitor& visit) const override;
  [[nodiscard]] Result<void> write(const WriteBatch& batch) override;
  // Must not outlive the store.
  [[nodiscard]] Result<std::unique_ptr<Snapshot>> snapshot() const override;
  [[nodiscard]] bool failed() const override { return failure_.tripped(); }

  // The first failed read, write or merge. REQUIRES: failed().
  [[nodiscard]] Error failure() const { return failure_.cause(); }
  // Whether it had to stay in memory.
  [[nodiscard]] bool lacks_disk() const { return lacks_disk_; }

 private:
  [[nodiscard]] Result<void> move_to_disk();

  const std::string directory_;
  const std::size_t memory_bytes_;
  const std::unique_ptr<DiskCalls> files_;
  FailureLatch failure_{FailureListener()};
  MemoryStorage memory_;
  std::unique_ptr<Storage> disk_;
  std::atomic<Storage*> current_{&memory_};
  std::atomic<bool> lacks_disk_{false};
  std::size_t written_bytes_ = 0;
};

}  // namespace circula::ledger
