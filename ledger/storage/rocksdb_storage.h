// The store of state/, index/ and views/: RocksDB behind Storage. It is made for few large writes of rows that can be
// made again, so each write is ingested as one table, and RocksDB's log and memtable stay empty.
//
// Corruption: as disk_storage.h says. Threads and crash: as storage.h says. A merge that fails latches as a write does.
#pragma once

#include <memory>

#include "ledger/storage/disk_storage.h"

namespace circula::ledger {

// Increment it when the files change, or the rows of state/ or index/: nodes then rebuild these stores.
inline constexpr std::uint32_t kDerivedFormat = 3;

[[nodiscard]] Result<std::unique_ptr<DiskStorage>> open_rocksdb(StoreOptions options);

}  // namespace circula::ledger
