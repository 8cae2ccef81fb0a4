#include "client/home/client_context.h"

#include "client/files/local_file.h"
#include "crypto/try.h"
#include "ledger/proof/trust_policy.h"

namespace circula::cli {

Result<std::string> ClientContext::policy_text() {
  CIRCULA_TRY(const auto path, policy_path());
  CIRCULA_TRY(const auto text, read_text(path, crypto::Policy::kMaxBytes));
  const node::Lock lock(mutex_);
  return text == overridden_policy_ ? policy_override_ : text;
}

Result<void> ClientContext::override_policy(std::string text) {
  CIRCULA_TRY(const auto path, policy_path());
  const node::Lock lock(mutex_);
  CIRCULA_TRY(overridden_policy_, read_text(path, crypto::Policy::kMaxBytes));
  policy_override_ = std::move(text);
  return {};
}

Result<crypto::Policy> ClientContext::trust_policy() {
  CIRCULA_TRY(const auto path, policy_path());
  CIRCULA_TRY(const auto text, policy_text());
  auto policy = ledger::read_policy(text);
  if (!policy)
    return error(policy.error().code, UserMessage("{}: {}", path, policy.error().detail), "policy");
  return policy;
}

}  // namespace circula::cli
