// Opens a node's stores: chain/ and meta/ are LevelDB, and those that derive from them are sorted runs.
#pragma once

#include <memory>

#include "ledger/storage/disk_storage.h"

namespace circula::ledger {

// E_FORMAT_VERSION if has_other_format().
[[nodiscard]] Result<std::unique_ptr<DiskStorage>> open_store(StoreOptions options);

// Whether a derived store was written by a release that lays it out differently, so that it must be rebuilt.
[[nodiscard]] bool has_other_format(DiskCalls& disk, const std::string& directory);

// For an audit, which only reads: state/ or index/ as a release up to 0.5.0 left it, in LevelDB or in uncompressed runs.
[[nodiscard]] Result<std::unique_ptr<DiskStorage>> open_store_of_format_1(StoreOptions options);

}  // namespace circula::ledger
