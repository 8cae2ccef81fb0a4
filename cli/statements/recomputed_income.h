// An income statement computed again on the client's side: each sale is shared by the agreements in force,
// each refund taken back from its lines, each guarantee applied, and every line compared. Events, agreements
// and what parties had earned in a closed period are taken as the node shows them; that the lines are
// complete and unaltered is what the statement's proof says.
#pragma once

#include "cli/statements/proven_statement.h"

namespace circula::cli {

// How many lines: all came out as they were booked. E_PROOF with the place of the first that did not.
// REQUIRES a statement of income.
[[nodiscard]] Result<std::size_t> recompute_income(NodeClient& client, const ProvenStatement& statement);

}  // namespace circula::cli
