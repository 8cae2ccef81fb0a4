// How RocksDB is tuned for each derived store. docs/internals/design-decisions.md, "Derived stores", explains
// the choice of RocksDB.
#pragma once

#include <rocksdb/options.h>

#include "ledger/storage/disk_storage.h"

namespace circula::ledger {

// With so many tables, a write waits for the merges that are running.
inline constexpr int kTablesMax = 48;
// Small tables must not wait for the merge of large ones.
inline constexpr int kMergesAtOnce = 2;

[[nodiscard]] rocksdb::Options rocksdb_options(Instance instance);

}  // namespace circula::ledger
