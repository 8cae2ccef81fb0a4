// Finds the records that disclose uploads.
#pragma once

#include "client/nodes/node_client.h"

namespace circula::cli::portal {

struct UploadUse {
  std::string digest, owner;
  std::string used_by = {};  // a subject key or thread/ID that discloses the upload
};

// Fills in `used_by`. Nodes have no index of documents, so this may read the whole change feed.
[[nodiscard]] Result<void> find_disclosures(NodeClient& client, std::vector<UploadUse>& uploads);

}  // namespace circula::cli::portal
