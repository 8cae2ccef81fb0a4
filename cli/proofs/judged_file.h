// A proof file judged by the trust policy of its age.
#pragma once

#include <string_view>

#include "cli/proofs/policy_of_then.h"
#include "client/proofs/current_voters.h"

namespace circula::cli {

template <class FileVerdict>
using VerifyText = FileVerdict (*)(std::string_view text, const crypto::Policy& policy);

// `policy` becomes the one that it was judged by.
template <class FileVerdict>
[[nodiscard]] FileVerdict judge(VerifyText<FileVerdict> verify, std::string_view text, ChosenPolicy& policy) {
  FileVerdict verdict = verify(text, policy.policy);
  if (!suggests_other_voters(verdict, policy.policy)) return verdict;
  ChosenPolicy of_then = policy_of_then(policy, checkpoint_in(verdict));
  if (!of_then.is_of_then) return verdict;
  policy = std::move(of_then);
  return verify(text, policy.policy);
}

}  // namespace circula::cli
