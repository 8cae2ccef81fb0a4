// Publishing a file: decides from the ledger what it is for.
#pragma once

#include "client/nodes/names.h"
#include "services/connector/store.h"
#include "services/folders/folder_store.h"

namespace circula::cli::connector {

struct PublishTarget {
  std::string id;               // of a product, asset, catalogue entry or contract
  std::uint32_t version = 0;    // of a product; 0 for the newest
  std::string month = {};       // "2026-03"
  std::uint32_t milestone = 0;  // of a contract; 0 if it has only one
  std::string date = {};        // "2026-03-14"
};

// The argument for Store::publish().
// Personal data is salted with PATH.salt, which is created if missing. E_USAGE, E_FILE.
[[nodiscard]] Result<Publication> plan_publication(Names& names, const std::string& path,
                                                   const PublishTarget& target);

// The same for a folder: the result has only the version, period and milestone.
[[nodiscard]] Result<Publication> plan_revision(Names& names, const folders::FolderStore& store,
                                                const PublishTarget& target);

}  // namespace circula::cli::connector
