// A plan for new rules on its way to the officers who must agree, as a file that travels by mail.
//
//   {"format": "circula-rules-1", "chain_id": hex, "rules": base64 of a RulesInForce without approvals,
//    "view": for people, "signatures": [{"key": hex, "signature": base64}]}
//
// Invariant of a plan that was read: every signature is for these rules and this chain.
#pragma once

#include <string>
#include <string_view>

#include "client/drafts/signature_list.h"
#include "crypto/ed25519.h"
#include "ledger/format/genesis.pb.h"
#include "ledger/format/key_handle.h"

namespace circula::cli {

struct RulesPlan {
  crypto::Digest chain_id{};
  ledger::proto::RulesInForce rules;
  Signatures signatures;  // of officers

  [[nodiscard]] ledger::Result<void> sign(const ledger::KeyHandle& officer);
  // As the chain takes it.
  [[nodiscard]] ledger::proto::RulesInForce agreed() const;
};

[[nodiscard]] std::string write_rules_plan(const RulesPlan& plan);
[[nodiscard]] bool looks_like_rules_plan(std::string_view text);
[[nodiscard]] ledger::Result<RulesPlan> read_rules_plan(std::string_view text);  // E_DRAFT, E_SIG

// Puts the signatures of both together. E_DRAFT when they are of different rules or chains.
[[nodiscard]] ledger::Result<RulesPlan> merge_rules_plans(const RulesPlan& left, const RulesPlan& right);

// What comes about by it, in a sentence for those who sign it.
[[nodiscard]] std::string rules_plan_text(const RulesPlan& plan);

}  // namespace circula::cli
