#include "ledger/agreements/confidential.h"

#include <algorithm>

#include "ledger/values/organisation_code.h"

namespace circula::ledger {
namespace {

// Kinds whose keys contain a payee, an exchange or a counter id.
constexpr SubjectKind kKindsKeyedByTerms[] = {
    SubjectKind::kOrg,    SubjectKind::kFrozen,  SubjectKind::kAccount,   SubjectKind::kIncome,
    SubjectKind::kPeriod, SubjectKind::kCounter, SubjectKind::kOpenItems, SubjectKind::kBank};

bool mentions_organisation(std::string_view text) {
  for (; text.size() >= kUsccCharacters; text.remove_prefix(1)) {
    if (text.starts_with(kLeiPrefix) || is_uscc(text.substr(0, kUsccCharacters))) return true;
  }
  return false;
}

bool may_quote_terms(const Error& found) {
  // Execution::require() already withholds missing signers from outsiders.
  if (found.code == Code::E_POLICY) return false;
  return found.code == Code::E_DUP_ID || found.code == Code::E_AMOUNT ||
         mentions_organisation(found.detail.text());
}

}  // namespace

bool touched_confidential_terms(const Execution& execution) {
  return std::ranges::count(execution.touched_of_parties(), SubjectKind::kTerms, kind_of) > 0;
}

Error without_terms(Error found) {
  if (may_quote_terms(found))
    found.detail =
        "the details are withheld because a revenue agreement is confidential; ask a party to the agreement";
  return found;
}

Result<void> check_expectations_conceal_terms(const Execution& execution, const proto::Record& record) {
  if (record.expects().empty() || !touched_confidential_terms(execution)) return {};
  for (const proto::Expectation& expected : record.expects()) {
    const auto kind = find_kind(expected.subject());
    if (!kind || std::ranges::count(kKindsKeyedByTerms, *kind) == 0) continue;
    return error(Code::E_REF,
                 UserMessage("a record that uses a confidential agreement cannot expect a version of a "
                             "subject of kind {}; remove the expectation",
                             row_of(*kind).prefix),
                 "expects");
  }
  return {};
}

}  // namespace circula::ledger
