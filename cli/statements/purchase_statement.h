// `circula statement --purchases`: the node's report, checked against the proven lines of the available balance.
// The web UI applies the same checks and writes the same CSV columns (web/src/pages/account/purchases.ts).
#pragma once

#include "cli/shell/shell.h"
#include "cli/statements/proven_statement.h"

namespace circula::cli {

// Prints text, JSON or CSV. E_PROOF if the report does not add up, or contradicts the account.
[[nodiscard]] Result<int> show_purchases(Shell& shell, NodeClient& client, const ProvenStatement& account,
                                         bool as_csv);

}  // namespace circula::cli
