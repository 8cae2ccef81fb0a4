// Takes the value dates and references of a bank account's postings from their proven records.
#pragma once

#include <span>

#include "client/nodes/node_client.h"
#include "ledger/proof/statement_rows.h"
#include "readers/statements/comparison.h"

namespace circula::cli::bank {

// `postings` are the lines of `rows`. E_PROOF if the node does not disclose a record.
[[nodiscard]] Result<void> add_bank_details(NodeClient& client, const std::optional<crypto::Policy>& policy,
                                            std::span<const ledger::StatementRow> rows,
                                            std::vector<Posting>& postings);

}  // namespace circula::cli::bank
