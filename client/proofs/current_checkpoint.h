// Whether a valid proof is also current, and of the chain that this home has seen (docs/reference/proofs.md, "Current
// answers").
//
// Invariants of a bundle that passes: 1. its checkpoint extends the newest one that the home had verified, with no
// recovery in between that the user has not accepted; 2. unless the user allows stale state, its block is no older than
// that checkpoint, nor than the chain's `outage_after_ms`. The block decides, because a node can prove old state under
// a new checkpoint.
// Thread rule: as for the client.
#pragma once

#include <string>
#include <string_view>

#include "client/proofs/proven_answer.h"
#include "ledger/proof/receipt.h"

namespace circula::cli {

// The field of an E_TRUST that means: the node's log is not the one that this home has seen.
inline constexpr std::string_view kHistoryField = "checkpoint_history";

// The verdict tells whether the bundle is valid. If it is valid but outdated, the client's other nodes are asked; the
// error then has kNotCurrentField.
struct FetchedBundle {
  std::string text;
  ledger::BundleVerdict verdict;
};
[[nodiscard]] Result<FetchedBundle> current_bundle(NodeClient& client, const ledger::SubjectKey& subject,
                                                   const ledger::BundleQuestion& question,
                                                   const crypto::Policy& policy);
// Without a policy, the verdict is empty.
[[nodiscard]] Result<FetchedBundle> current_bundle(NodeClient& client, const ledger::SubjectKey& subject,
                                                   const ledger::BundleQuestion& question,
                                                   const std::optional<crypto::Policy>& policy);

// Valid and current bundles for the first few subjects, in one request. There may be none: current_bundle() then finds
// the reason, or a node that can answer. An error means that the node's log is not the one that this home has seen.
[[nodiscard]] Result<std::vector<FetchedBundle>> current_bundles(NodeClient& client,
                                                                 std::span<const ledger::SubjectKey> subjects,
                                                                 const ledger::BundleQuestion& question,
                                                                 const crypto::Policy& policy);

// A proof that only establishes the current checkpoint.
[[nodiscard]] Result<ProvenAnswer> current_checkpoint(NodeClient& client);

// Whether the verified note of a receipt or another proof lies on the home's chain. It may be of any age.
[[nodiscard]] Result<void> check_checkpoint(NodeClient& client, std::string_view note);

// Verifies a receipt, and checks its checkpoint likewise.
[[nodiscard]] Result<ledger::Receipt> proven_receipt(NodeClient& client, std::string_view text);
// The same for the receipt of the record, or of the only record of the envelope, whose id begins with `id`.
[[nodiscard]] Result<void> check_receipt_of(NodeClient& client, std::string_view text, std::string_view id);

// Adds the last time that can be proven to an error with kNotCurrentField.
[[nodiscard]] Error with_last_proven_time(ClientContext& context, Error failure);

}  // namespace circula::cli
