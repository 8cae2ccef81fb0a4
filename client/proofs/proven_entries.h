// Fetches and verifies many log entries, 400 in each request (ledger/proof/entry_proofs.h).
#pragma once

#include <functional>
#include <set>

#include "client/nodes/node_client.h"
#include "ledger/proof/entry_proofs.h"

namespace circula::cli {

struct EntriesQuestion {
  std::set<std::uint64_t> indexes;
  ledger::EntryDetail detail{};
  std::optional<std::uint64_t> height = {};  // of a further block
  std::string_view kinds = {};  // of the subjects whose effects are wanted, with commas; empty: all
};

// Receives each response in log order, with its text for a document.
using VisitEntries = std::function<Result<void>(ledger::EntryProofs proofs, std::string text)>;

// E_PROOF unless the node proves exactly the requested entries. Without a policy, the checkpoint is unverified.
// The node discloses private effects and records only after NodeClient::open_session().
[[nodiscard]] Result<void> each_proven_entries(NodeClient& client, const EntriesQuestion& question,
                                               const std::optional<crypto::Policy>& policy,
                                               const VisitEntries& visit);

}  // namespace circula::cli
