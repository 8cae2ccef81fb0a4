// Opens a node's stores: chain/ and meta/ are LevelDB, and those that derive from them are RocksDB.
#pragma once

#include <memory>

#include "ledger/storage/disk_storage.h"

namespace circula::ledger {

// E_FORMAT_VERSION if has_other_format().
[[nodiscard]] Result<std::unique_ptr<DiskStorage>> open_store(StoreOptions options);

// Whether a derived store was written by a release that lays it out differently, so that it must be rebuilt.
[[nodiscard]] bool has_other_format(DiskCalls& disk, const std::string& directory);

}  // namespace circula::ledger
