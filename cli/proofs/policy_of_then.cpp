#include "cli/proofs/policy_of_then.h"

#include <limits>

#include "client/files/local_file.h"
#include "client/proofs/policy_file.h"
#include "crypto/try.h"
#include "ledger/proof/trust_policy.h"

namespace circula::cli {
namespace {

std::optional<crypto::AcceptedCheckpoint> accepted_by(const crypto::Policy& policy,
                                                      std::string_view signed_checkpoint) {
  ledger::Verdict verdict;
  return ledger::verify_final_note(policy, signed_checkpoint, verdict);
}

}  // namespace

Result<ChosenPolicy> chosen_policy(Shell& shell) {
  CIRCULA_TRY(auto path, shell.policy_path());
  CIRCULA_TRY(auto policy, shell.trust_policy());
  return ChosenPolicy{std::move(policy), std::move(path)};
}

// Documents print the time of the last cosignature, so ignoring a voter that has left could change their text.
ChosenPolicy policy_of_then(ChosenPolicy newest, std::string_view signed_checkpoint) {
  ChosenPolicy best = std::move(newest);
  std::size_t fewest = accepted_by(best.policy, signed_checkpoint)
                           ? ledger::unlisted_signatures(best.policy, signed_checkpoint)
                           : std::numeric_limits<std::size_t>::max();
  if (fewest == 0) return best;
  const RequiredWitnesses witnesses = required_witnesses(best.policy);
  for (const auto& [until, path] : kept_beside(best.path, kEarlierPolicy)) {
    const auto text = read_text(path, crypto::Policy::kMaxBytes);
    auto policy = text ? crypto::Policy::parse(*text) : crypto::Result<crypto::Policy>(crypto::malformed(""));
    if (!policy) continue;
    *policy = with_witnesses(std::move(*policy), witnesses);  // or a short fork could bypass them
    const std::size_t unlisted = ledger::unlisted_signatures(*policy, signed_checkpoint);
    if (unlisted >= fewest) continue;
    const auto accepted = accepted_by(*policy, signed_checkpoint);
    if (!accepted || accepted->checkpoint.size > until) continue;
    best = {std::move(*policy), path, true};
    fewest = unlisted;
  }
  return best;
}

}  // namespace circula::cli
