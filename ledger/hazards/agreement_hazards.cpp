// Versions of a revenue agreement that omit a choice.
#include "crypto/encoding.h"
#include "ledger/agreements/agreement_lookup.h"
#include "ledger/hazards/hazards.h"

namespace circula::ledger {

void find_agreement_hazards(const RecordChanges& changes, Hazards& found) {
  Execution& now = changes.now;
  for (const auto& [key, is_new, before, version] : changes.of<proto::AgreementVersionState>()) {
    if (!is_new || version.terms().steps().empty()) continue;
    const auto number = static_cast<std::uint32_t>(must(crypto::u64_from_decimal(key_part(key, 2))));
    if (kind_of(key) == SubjectKind::kAgreement && number > 1 &&
        now.exists(terms_key(first_id_in(key), number - 1)))
      found.push_back(
          {"published_terms",
           "the previous version is confidential, but anybody could read the payees and shares of this "
           "one, permanently; make it confidential too"});
    // Earlier rules cannot state the period.
    if (!version.terms().guarantees().empty() && now.rules().has(Feature::kGuaranteePeriods) &&
        !now.exists(guarantee_period_key(key)))
      found.push_back(
          {"no_guarantee_period",
           "the guarantee states no period, so it would be due every month; set its period to a month, "
           "a quarter or a year"});
  }
}

}  // namespace circula::ledger
