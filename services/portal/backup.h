// A backup is a store of its own, so copying serves both to back up and to restore.
#pragma once

#include "services/common/closure_list.h"
#include "services/portal/store.h"

namespace circula::cli::portal {

struct CopiedStore {
  std::int64_t documents = 0, messages = 0;
  std::vector<std::string> damaged = {};  // the paths of the files that were left out
  service::Repeated repeated = {};        // by a restore
};

enum class Source : std::uint8_t { kStore, kBackup };

// A store may be in use. `to` must not exist or be empty, and is complete if it has the database. A restore also
// replaces an earlier one that lacked files, unless a portal has run on it.
// Files that the backup `earlier` has are linked from there.
// A restore repeats the later `closures` of the lost store.
// Every other file is checked against its digest. A damaged file's uploads stay listed, so that it can be put back.
[[nodiscard]] Result<CopiedStore> copy_store(Source source, const std::string& from, const std::string& to,
                                             const StoreOwner& owner, const std::string& earlier = {},
                                             const std::optional<std::string>& closures = {});
// From now on, no restore replaces this store.
[[nodiscard]] Result<void> claim_store(const std::string& store);

}  // namespace circula::cli::portal
