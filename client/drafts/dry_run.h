// Asks a node what would happen to a draft now, whoever has signed it.
#pragma once

#include <boost/json/array.hpp>

#include "client/drafts/draft_file.h"
#include "client/nodes/node_client.h"

namespace circula::cli {

// The result for each record, of which there can be at most 64.
[[nodiscard]] Result<boost::json::array> dry_run_each(NodeClient& client, const DraftFile& draft,
                                                      Freshness freshness = Freshness::kCurrent);

// An overloaded or damaged node may fail a read and still accept the record.
[[nodiscard]] bool leaves_the_check_open(const Error& failure);

}  // namespace circula::cli
