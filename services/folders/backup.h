// Copies a connector's whole store to a backup, or back. A backup has the layout of a store, with no file in a bucket.
//
// Invariants: 1. a file is copied before any list or statement that names it, so the source can be in use, and an
// interrupted backup is as good as the previous one; 2. a backup never loses a statement.
#pragma once

#include "services/folders/folder_store.h"

namespace circula::cli::folders {

struct Copied {
  std::uint64_t files = 0, size_bytes = 0;  // of the data that the target lacked
  std::set<std::string> damaged = {};       // paths in the source
};

[[nodiscard]] Result<Copied> back_up(const std::string& store, const BucketConfig& bucket,
                                     const std::string& backup);
// The store must be empty, or left by an interrupted restore. It becomes usable only after `finish`.
[[nodiscard]] Result<Copied> restore(const std::string& backup, const std::string& store,
                                     const std::function<Result<void>()>& finish);
// E_FILE after an interrupted restore.
[[nodiscard]] Result<void> check_restored(const std::string& store);

}  // namespace circula::cli::folders
