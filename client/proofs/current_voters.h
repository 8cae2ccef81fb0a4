// Follows a change of voters when a proof reveals it (docs/reference/proofs.md, "Trust policy").
//
// Trust passes only through handovers that the trusted voters signed, so a node can delay a renewal but not cause one.
// A proof by the trusted voters costs no extra request.
// Thread rule: as for the client.
#pragma once

#include "client/nodes/node_client.h"
#include "client/proofs/policy_file.h"
#include "crypto/try.h"
#include "ledger/proof/bundle.h"
#include "ledger/proof/receipt.h"
#include "ledger/proof/trust_policy.h"

namespace circula::cli {

// The context's policy, renewed if the node proves that other voters have taken over. It may still reject the checkpoint.
// A retryable error if the node is behind or cannot answer now.
[[nodiscard]] Result<crypto::Policy> current_policy(NodeClient& client, std::string_view checkpoint);

// Most members have no genesis file, but their chain id is its hash. E_CHAIN for another one.
[[nodiscard]] Result<ledger::Genesis> fetch_genesis(NodeClient& client, const Home& home);

// Through the recoveries that are kept beside the policy at `path`. It waits for a proof that covers `checkpoint`.
[[nodiscard]] Result<VoterHistory> fetch_voter_history(NodeClient& client, const Home& home,
                                                       const std::string& path, std::string_view checkpoint);

// For a service's timer. It also notices a change after which the remaining voters satisfy the old policy. A failure
// leaves the policy as it is.
void poll_voters(NodeClient& client);

// As far as the file could be read.
[[nodiscard]] inline std::string_view checkpoint_in(const ledger::ReceiptVerdict& verdict) {
  return verdict.receipt ? std::string_view(verdict.receipt->proof.checkpoint) : std::string_view{};
}
[[nodiscard]] inline std::string_view checkpoint_in(const ledger::BundleVerdict& verdict) {
  return verdict.bundle ? std::string_view(verdict.bundle->checkpoint) : std::string_view{};
}

[[nodiscard]] bool suggests_other_voters(const auto& verdict, const crypto::Policy& policy) {
  return verdict.good() ? ledger::unlisted_signatures(policy, checkpoint_in(verdict)) > 0
                        : verdict.fault == Code::E_TRUST && !verdict.contradicts;
}

// Returns `verify(text, policy, more...)`, with the current policy if the voters have changed. If the node cannot yet show
// whether they have, a rejected proof may still be honest, so the result is the node's retryable error.
[[nodiscard]] auto verify_current(NodeClient& client, const auto& verify, std::string_view text,
                                  const crypto::Policy& policy, const auto&... more)
    -> Result<decltype(verify(text, policy, more...))> {
  auto verdict = verify(text, policy, more...);
  if (!suggests_other_voters(verdict, policy)) return verdict;
  const auto current = current_policy(client, checkpoint_in(verdict));
  if (!current && !verdict.good()) return current.error();
  if (!current || current->format() == policy.format()) return verdict;
  auto second = verify(text, *current, more...);
  return second.good() || !verdict.good() ? std::move(second) : std::move(verdict);
}

template <class Verdict>
struct CheckedProof {
  std::string text;
  Verdict verdict;
};

// Fetches a proof and calls `check` with it. Voters may hand over in between, so that the check renews the policy past
// those who signed. The proof is then fetched once more.
template <class Check>
[[nodiscard]] Result<CheckedProof<std::invoke_result_t<Check, const std::string&>>> fetch_checked(
    NodeClient& client, const std::string& target, const Check& check,
    Freshness freshness = Freshness::kCurrent) {
  for (bool is_last = false;; is_last = true) {
    const auto before = client.context().policy_text();
    CIRCULA_TRY(auto text, client.get_text(target, freshness));
    auto verdict = check(text);
    const auto after = client.context().policy_text();
    if (is_last || !before || !after || *before == *after)
      return CheckedProof{std::move(text), std::move(verdict)};
  }
}

}  // namespace circula::cli
