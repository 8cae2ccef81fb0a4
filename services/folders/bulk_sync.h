// Makes a folder's files durable without waiting for the disk once for each of them.
#pragma once

#include <string>
#include <vector>

#include "crypto/result.h"

namespace circula::cli::folders {

// Files or directories. REQUIRES: all are on one file system.
[[nodiscard]] Result<void> sync_all(const std::vector<std::string>& paths);

}  // namespace circula::cli::folders
