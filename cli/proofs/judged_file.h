// A proof file judged by the trust policy of its age.
#pragma once

#include <string_view>

#include "cli/proofs/policy_of_then.h"
#include "ledger/proof/bundle.h"
#include "ledger/proof/receipt.h"
#include "ledger/proof/trust_policy.h"

namespace circula::cli {

// As far as the file could be read.
[[nodiscard]] inline std::string_view checkpoint_in(const ledger::ReceiptVerdict& verdict) {
  return verdict.receipt ? std::string_view(verdict.receipt->proof.checkpoint) : std::string_view{};
}
[[nodiscard]] inline std::string_view checkpoint_in(const ledger::BundleVerdict& verdict) {
  return verdict.bundle ? std::string_view(verdict.bundle->checkpoint) : std::string_view{};
}

template <class FileVerdict>
using VerifyText = FileVerdict (*)(std::string_view text, const crypto::Policy& policy);

// `policy` becomes the one that it was judged by.
template <class FileVerdict>
[[nodiscard]] FileVerdict judge(VerifyText<FileVerdict> verify, std::string_view text, ChosenPolicy& policy) {
  FileVerdict verdict = verify(text, policy.policy);
  const bool may_be_older = verdict.good()
                                ? ledger::unlisted_signatures(policy.policy, checkpoint_in(verdict)) > 0
                                : verdict.fault == ledger::Code::E_TRUST && !verdict.contradicts;
  if (!may_be_older) return verdict;
  ChosenPolicy of_then = policy_of_then(policy, checkpoint_in(verdict));
  if (!of_then.is_of_then) return verdict;
  policy = std::move(of_then);
  return verify(text, policy.policy);
}

}  // namespace circula::cli
