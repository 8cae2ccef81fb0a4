// What is known of a record before it is sent: that the ledger would refuse it, or that the same was done a
// short time ago.
#pragma once

#include "client/drafts/draft_file.h"
#include "client/nodes/node_client.h"

namespace circula::cli {

// The error with which the ledger would answer, as it would after the record was sent. A refusal counts only
// when the node's state misses nothing: what the record needs may be on its way there.
[[nodiscard]] Result<void> check_not_refused(NodeClient& client, const DraftFile& draft);

// E_USAGE when a payout of the draft was ordered before: to the same account, of the same amount, within the
// last 24 hours, and not returned.
[[nodiscard]] Result<void> check_not_repeated(NodeClient& client, const DraftFile& draft);

}  // namespace circula::cli
