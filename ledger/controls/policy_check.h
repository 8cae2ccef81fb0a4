// Enforces the approval policies of all organisations that sign a record, after the record's own rule has succeeded.
//
// Policies are read from the block's state, not through the Execution. A record's read set therefore does not depend
// on them, and the check costs one cached lookup per signature if there is no policy.
//
// Policies bind every signer, because some rules count signatures without requiring them. Approvals are logged because
// the inbox omits drafts signed as files.
#pragma once

#include "ledger/controls/policy.pb.h"
#include "ledger/controls/stake.h"
#include "ledger/format/envelope.pb.h"

namespace circula::ledger {

// REQUIRES: `unmet` comes from PolicyCheck::requirements().
[[nodiscard]] Error policy_refusal(const Requirement& unmet);

// For a purchase that has passed its rule: E_POLICY if a signer of the offer would have needed further approvals for
// this sale, which a standing signature cannot give.
[[nodiscard]] Result<void> check_policies_of_offer(Execution& execution, BlockState& state);

class PolicyCheck {
 public:
  // `agent` owns the author's key if the record uses a mandate, and is empty otherwise. Requires the same as
  // stake_of().
  PolicyCheck(Execution& execution, BlockState& state, const proto::Record& record, std::string_view agent);

  [[nodiscard]] bool has_policies() const { return !policies_.empty(); }
  [[nodiscard]] const std::vector<Requirement>& requirements() const { return requirements_; }
  // E_POLICY if the record orders a payout to an account that the payee's policy excludes.
  [[nodiscard]] Result<void> check_payout() const;
  // E_POLICY if a requirement is not met. Otherwise, adds the approvers to the history of each policy that applied.
  [[nodiscard]] Result<void> enforce() const;

 private:
  void load(BlockState& state, std::string_view oid);
  void add_requirements(const std::string& oid, const proto::PolicyTerms& terms);

  Execution& execution_;
  const proto::Record& record_;
  std::map<std::string, proto::PolicyState> policies_;
  std::vector<Signer> signers_;  // with each key's real owner
  Stake stake_;
  std::vector<Requirement> requirements_;
};

}  // namespace circula::ledger
