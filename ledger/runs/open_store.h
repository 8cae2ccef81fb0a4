// Which of the two stores a directory of a node is, and how it becomes the other one.
//
// Crash: LevelDB's files count until the run with their rows is durable, and are removed when that is opened. Doing
// it again is right.
#pragma once

#include <functional>
#include <memory>

#include "ledger/storage/disk_storage.h"

namespace circula::ledger {

// As runs when it has any, or when it is new and they are wanted; else as LevelDB.
[[nodiscard]] Result<std::unique_ptr<DiskStorage>> open_store(StoreOptions options);

// Told how many bytes have been moved; false stops, with E_UNAVAILABLE.
using MoveProgress = std::function<bool(std::uint64_t bytes)>;

// Writes the rows of a LevelDB that open_store() has opened with these options into a run, if runs are wanted and the
// disk has twice their size free. True when it has: then close the LevelDB without a write, and open the store again.
[[nodiscard]] Result<bool> move_to_a_run(const Reader& rows, const StoreOptions& options,
                                         const MoveProgress& progress = {});

}  // namespace circula::ledger
