#include "ledger/members/precedence.h"

#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"

namespace circula::ledger {
namespace {

SubjectKey reversal_mark_key(const std::string& regulator, const SubjectKey& subject) {
  return unique_key("reversed", crypto::sha256(regulator + "/" + subject));
}

}  // namespace

void mark_reversal(Execution& execution, const std::string& regulator, const SubjectKey& subject) {
  if (!execution.rules().has(Feature::kRegulatorRanks) || is_national_regulator(execution, regulator)) return;
  bool by_superior = false;
  for (const Signer& signer : execution.signers()) {
    if (signer.oid == regulator) return;
    by_superior |= outranks(execution, signer.oid, regulator);
  }
  const SubjectKey key = reversal_mark_key(regulator, subject);
  if (by_superior && !execution.exists(key)) take_unique(execution, key, org_key(regulator));
}

Result<void> check_not_reversed(Execution& execution, const SubjectKey& subject) {
  const std::string& author = execution.author_oid();
  if (is_national_regulator(execution, author) || !execution.exists(reversal_mark_key(author, subject)))
    return {};
  return error(Code::E_SCOPE,
               "a superior regulator reversed your earlier decision; ask it to submit this record", "author");
}

Result<void> check_may_dispossess(Execution& execution, const std::string& owner, const std::string& field) {
  const std::string& author = execution.author_oid();
  if (!has_jurisdiction_over(execution, author, owner)) return organisation_out_of_scope(field);
  const std::string by = execution.must_read<proto::OrgState>(org_key(owner)).suspended_by();
  const bool can_reinstate =
      by == author || !has_jurisdiction_over(execution, by, owner) || outranks(execution, author, by);
  if (can_reinstate && check_may_sanction(execution, owner)) return {};
  return error(
      Code::E_SCOPE,
      UserMessage("you cannot suspend or reinstate {}, so only a superior regulator can take its property",
                  owner),
      field);
}

}  // namespace circula::ledger
