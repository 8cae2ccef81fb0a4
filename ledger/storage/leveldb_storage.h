// The store on disk: LevelDB 1.23 behind Storage, with answers to what it does wrong.
//
// Opening a directory, in this order: lock it, compare its VERSION, look for torn tails and corruption before
// LevelDB reads a byte (torn_tail.h), open with paranoid checks. Any write that is not OK latches the
// instance. Every value carries its own hash (value_seal.h), which each read checks. RepairDB is never
// called.
//
// Corruption: as disk_storage.h says. Threads and crash: as storage.h says. No header of LevelDB is needed to use it.
#pragma once

#include <memory>
#include <vector>

#include "ledger/storage/disk_storage.h"

namespace circula::ledger {

class LevelDbStorage final : public DiskStorage {
 public:
  [[nodiscard]] static Result<std::unique_ptr<LevelDbStorage>> open(StoreOptions options);
  ~LevelDbStorage() override;

  [[nodiscard]] Result<std::optional<Bytes>> get(ByteView key) const override;
  [[nodiscard]] Result<void> scan(const KeyRange& range, Direction direction,
                                  const RowVisitor& visit) const override;
  [[nodiscard]] Result<void> write(const WriteBatch& batch) override;
  [[nodiscard]] Result<std::unique_ptr<Snapshot>> snapshot() const override;
  [[nodiscard]] bool failed() const override;
  [[nodiscard]] std::vector<TornTail> torn_tails() const override;
  [[nodiscard]] std::uint64_t bytes_written() const override;

 private:
  struct Core;
  class View;
  explicit LevelDbStorage(std::shared_ptr<Core> core);

  std::shared_ptr<Core> core_;  // shared with snapshots: the database closes when the last of them is gone
};

}  // namespace circula::ledger
