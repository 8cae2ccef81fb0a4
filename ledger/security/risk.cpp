#include "ledger/security/risk.h"

#include "ledger/members/affiliation.h"
#include "ledger/members/terms.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

constexpr std::uint32_t kAssessedYearMin = 2000;

// Counts up to `limit` adjacent years, earlier (-1) or later (+1), that the issuer or its affiliates assessed.
std::uint32_t adjacent_assessments(Execution& execution, const proto::AttestationState& filing, int step,
                                   std::uint32_t limit) {
  proto::AttestationScope scope = filing.scope();
  std::uint32_t years = 0;
  for (; years < limit; ++years) {
    scope.set_year(static_cast<std::uint32_t>(static_cast<int>(scope.year()) + step));
    const auto other = execution.read<proto::AttestationState>(attested_key(filing.kind(), scope));
    if (!other || !are_affiliated(execution, filing.issuer(), other->issuer())) break;
  }
  return years;
}

// Later years count too, because a year can be filed late.
Result<void> check_assessor_rotation(Execution& execution, const proto::AttestationState& filing) {
  if (filing.issuer() == filing.scope().organisation()) return {};
  const std::uint32_t limit = chain_terms(execution).assessor_years_max();
  if (adjacent_assessments(execution, filing, -1, limit) +
          adjacent_assessments(execution, filing, +1, limit) <
      limit)
    return {};
  return error(Code::E_ASSESSOR_ROTATION,
               UserMessage("{} and its affiliates can assess an organisation for at most {} consecutive "
                           "years; engage another assessor",
                           filing.issuer(), limit),
               "author");
}

Result<void> file_yearly_risk(Execution& execution, const proto::AttestationState* previous,
                              proto::AttestationState& filing) {
  const std::uint32_t year = filing.scope().year();
  const auto current = static_cast<std::uint32_t>(civil_date(day_of(execution.time_s())).year);
  if (year < kAssessedYearMin || year > current)
    return error(Code::E_TIME,
                 UserMessage("the year must be {} to {}, not {}", kAssessedYearMin, current, year),
                 "scope.year");
  // Replacing it would hide its assessor from the rotation.
  if (year < current && previous != nullptr && previous->revoked_at_s() == 0)
    return error(Code::E_STATE,
                 UserMessage("the year {} has ended and has been assessed; the assessment must be revoked "
                             "before it can be replaced",
                             year),
                 "scope.year");
  return check_assessor_rotation(execution, filing);
}

}  // namespace

const AttestationRule kRiskRule = {.kind = proto::ATTESTATION_KIND_RISK,
                                   .scopes = {kScopeTitle | kScopeClient | kScopeRecipient},
                                   .issuer = Issuer::kClientOrAssessor,
                                   .credential = proto::ACTIVITY_RISK,
                                   .days_max = &proto::Terms::risk_days_max,
                                   .check_claim = check_recipient};
const AttestationRule kYearlyRiskRule = {.kind = proto::ATTESTATION_KIND_YEARLY_RISK,
                                         .scopes = {kScopeOrganisation | kScopeYear},
                                         .issuer = Issuer::kClientOrAssessor,
                                         .credential = proto::ACTIVITY_RISK,
                                         .days_max = &proto::Terms::risk_days_max,
                                         .on_issue = file_yearly_risk};

Result<void> check_recipient(const proto::Attest& body) {
  if (body.scope().recipient().empty() || body.scope().recipient() != body.scope().client()) return {};
  return error(Code::E_REF, "the recipient must differ from the provider", "scope.recipient");
}

}  // namespace circula::ledger
