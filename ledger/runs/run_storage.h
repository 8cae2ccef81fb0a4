// The store of state/, index/ and views/: each write becomes a sorted file, a run, and a thread merges runs of like
// size. It is made for few large writes of rows that can be made again.
// docs/internals/design-decisions.md, "LSM store", gives the reasons.
//
// To read: page.h and run_format.h (the file), run_writer.h, run.h, merged_rows.h (reading several), run_list.h (which
// there are, also after a crash), merges.h.
//
// Threads and crash: as storage.h says. A merge that fails latches as a write does.
#pragma once

#include <memory>

#include "ledger/storage/disk_storage.h"

namespace circula::ledger {

class RunStorage final : public DiskStorage {
 public:
  // Increment it when the files change, or the rows of state/ or index/: nodes then rebuild these stores.
  static constexpr std::uint32_t kFormat = 2;
  // So many runs, and a write merges before it adds one: the thread has not kept up.
  static constexpr std::size_t kRunsMax = 48;

  // With format 1, whose pages are not compressed, it must only be read.
  [[nodiscard]] static Result<std::unique_ptr<RunStorage>> open(StoreOptions options,
                                                                std::uint32_t format = kFormat);
  ~RunStorage() override;

  [[nodiscard]] Result<std::optional<Bytes>> get(ByteView key) const override;
  [[nodiscard]] Result<void> scan(const KeyRange& range, Direction direction,
                                  const RowVisitor& visit) const override;
  [[nodiscard]] Result<void> write(const WriteBatch& batch) override;
  [[nodiscard]] Result<std::unique_ptr<Snapshot>> snapshot() const override;
  [[nodiscard]] bool failed() const override;
  [[nodiscard]] std::uint64_t bytes_written() const override;

 private:
  struct Core;
  class View;
  class Merging;
  explicit RunStorage(std::shared_ptr<Core> core);

  const std::shared_ptr<Core>
      core_;  // shared with snapshots: the directory is held until the last of them is gone
  const std::unique_ptr<Merging> merging_;
  std::mutex writing_;
};

}  // namespace circula::ledger
