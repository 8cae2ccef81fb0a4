#include "ledger/members/key_approval.h"

#include <algorithm>
#include <vector>

#include "crypto/try.h"
#include "ledger/format/membership.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/quorum.h"
#include "ledger/members/replaced_exchange.h"

namespace circula::ledger {
namespace {

// `operators` has one entry per voter. Execution::require() fails at the first missing signature, except in a dry run.
Result<void> require_voter_officers(Execution& execution, const std::vector<std::string>& operators,
                                    std::size_t needed) {
  std::vector<std::string> absent;
  std::size_t approvals = 0;
  for (const std::string& oid : operators) {
    if (execution.has_signed(oid, kOfficer)) {
      execution.note_signed(oid, kOfficer);
      ++approvals;
    } else if (active_organisation(execution, oid, "")) {
      absent.push_back(oid);
    }
  }
  for (std::size_t next = 0; approvals + next < needed; ++next) {
    if (next < absent.size() && execution.require(absent[next], kOfficer, "signers")) continue;
    return error(
        Code::E_QUORUM,
        UserMessage("this change to an institution's keys requires officers of {} voters, but only {} signed",
                    needed, approvals),
        "signers");
  }
  return {};
}

Result<void> require_second_institution(Execution& execution, const std::string& target_oid,
                                        const proto::OrgState& target,
                                        const std::vector<std::string>& suggested) {
  const auto qualifies = [&](const std::string& oid) {
    if (oid == target_oid || oid == execution.author_oid()) return false;
    const auto approver = active_organisation(execution, oid, "");
    return approver &&
           ((has_kind(*approver, proto::ORG_KIND_EXCHANGE) && check_not_replaced(execution, oid, {})) ||
            has_kind(*approver, proto::ORG_KIND_BANK) ||
            (has_kind(*approver, proto::ORG_KIND_NODE_OPERATOR) && has_protected_vote(execution, oid)) ||
            has_jurisdiction_in(execution, oid, {target.profile().region(), target.profile().industry()}));
  };
  for (const Signer& signer : execution.signers()) {
    if (signer.usage == proto::KEY_USAGE_OFFICER && qualifies(signer.oid))
      return execution.require(signer.oid, kOfficer, "signers");
  }
  const auto first = std::ranges::find_if(suggested, qualifies);
  if (first != suggested.end() && execution.require(*first, kOfficer, "signers")) return {};
  return error(Code::E_QUORUM,
               "an officer of a second institution must also sign: an exchange, a bank or the organisation's "
               "regulator",
               "signers");
}

}  // namespace

Result<void> require_key_approvals(Execution& execution, const std::string& oid,
                                   const proto::OrgState& target) {
  const proto::Configuration nodes = members_now(execution);
  std::vector<std::string> approvers;
  for (const proto::Member& node : nodes.members()) {
    if (votes(node) && node.oid() != oid) approvers.push_back(node.oid());
  }
  if (std::ranges::any_of(target.kinds(), is_institution)) {
    // The target cannot sign for its own voters, so all the others always suffice.
    const auto needed = std::min<std::size_t>(decision_quorum(voter_count(nodes)), approvers.size());
    CIRCULA_TRY(require_voter_officers(execution, approvers, needed));
  }
  const auto& regulators = execution.chain().chain.regulators();
  approvers.insert(approvers.end(), regulators.begin(), regulators.end());
  return require_second_institution(execution, oid, target, approvers);
}

Result<void> require_last_key_approval(Execution& execution) {
  const proto::Configuration nodes = members_now(execution);
  std::vector<std::string> operators;
  std::size_t approvals = 0;
  for (const proto::Member& node : nodes.members()) {
    if (!votes(node)) continue;
    operators.push_back(node.oid());
    if (execution.has_signed(node.oid(), kOfficer)) ++approvals;
  }
  const std::size_t needed = decision_quorum(voter_count(nodes));
  if ((approvals < needed && has_regulator_approval(execution, {}, {})) ||
      require_voter_officers(execution, operators, needed))
    return {};
  return error(
      Code::E_QUORUM,
      "revoking the last officer key requires a national regulator, or officers of two thirds of the voters",
      "signers");
}

}  // namespace circula::ledger
