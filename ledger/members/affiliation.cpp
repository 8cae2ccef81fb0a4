#include "ledger/members/affiliation.h"

#include "ledger/members/identity.h"
#include "ledger/state/parsed_fields.h"

namespace circula::ledger {
namespace {

std::string declared_parent(Execution& execution, const std::string& oid) {
  const auto organisation = read_cached<proto::OrgState>(execution, org_key(oid));
  return organisation ? organisation->profile().parent() : "";
}

Error not_independent(const std::string& neutral, const std::string& party, const std::string& field) {
  return error(Code::E_RELATED, UserMessage("{} is not independent of {}", neutral, party), field);
}

}  // namespace

bool are_affiliated(Execution& execution, const std::string& one, const std::string& other) {
  const std::string parent = declared_parent(execution, one),
                    other_parent = declared_parent(execution, other);
  return one == other || parent == other || other_parent == one ||
         (!parent.empty() && parent == other_parent);
}

Result<void> check_unaffiliated(Execution& execution, const std::string& neutral, const std::string& party,
                                const std::string& field) {
  return are_affiliated(execution, neutral, party) ? not_independent(neutral, party, field) : Result<void>();
}

Result<void> check_unrelated(Execution& execution, const std::string& registrar, const std::string& party,
                             const std::string& field) {
  if (execution.rules().has(Feature::kSisterCompanies))
    return check_unaffiliated(execution, registrar, party, field);
  const auto owns = [&](const std::string& parent, const std::string& oid) {
    return declared_parent(execution, oid) == parent && execution.exists(org_key(oid));
  };
  const bool is_related = party == registrar || owns(party, registrar) || owns(registrar, party);
  return is_related ? not_independent(registrar, party, field) : Result<void>();
}

}  // namespace circula::ledger
