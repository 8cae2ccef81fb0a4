#include "ledger/attestations/assessments.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/title.h"
#include "ledger/attestations/parties.h"
#include "ledger/attestations/renewal.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/terms.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {
namespace {

constexpr std::uint32_t kConformityLevelMax = 10;
constexpr std::uint32_t kQualityScoreMax = 1'000'000;

Result<void> check_claim_choices(const google::protobuf::RepeatedField<int>& choices, const char* field) {
  if (!choices.empty() && choices[0] != 0 &&
      std::adjacent_find(choices.begin(), choices.end(), std::greater_equal()) == choices.end())
    return {};
  return error(Code::E_FORMAT, "list at least one value, in ascending order and without duplicates", field);
}

Result<void> check_credential_claim(const proto::Attest& body) {
  if (body.scope().activity() != proto::ACTIVITY_UNSPECIFIED)
    return error(Code::E_FORMAT, "list the activities in the credential, not in its scope", "scope.activity");
  return check_claim_choices(body.credential().activities(), "credential.activities");
}

Result<void> check_conformity_claim(const proto::Attest& body) {
  if (body.conformity().level() <= kConformityLevelMax) return {};
  return error(
      Code::E_LIMIT,
      UserMessage("the level must be at most {}, not {}", kConformityLevelMax, body.conformity().level()),
      "conformity.level");
}

Result<void> check_quality_claim(const proto::Attest& body) {
  const auto& scores = *proto::QualityClaim::descriptor();
  for (int at = 0; at < scores.field_count(); ++at) {
    const std::uint32_t ppm =
        proto::QualityClaim::GetReflection()->GetUInt32(body.quality(), scores.field(at));
    if (ppm > kQualityScoreMax)
      return error(Code::E_LIMIT, UserMessage("a score must be at most 1,000,000 ppm, not {}", ppm),
                   "quality." + scores.field(at)->name());
  }
  return {};
}

Result<void> check_valuation_claim(const proto::Attest& body) {
  const proto::ValuationClaim& claim = body.valuation();
  CIRCULA_TRY(check_claim_choices(claim.methods(), "valuation.methods"));
  if (claim.methods_size() == 1 && body.note().empty())
    return error(Code::E_FORMAT, "use at least two valuation methods, or explain the single method in a note",
                 "note");
  if (claim.value_minor() <= 0 || std::max(claim.value_minor(), claim.high_minor()) > kAmountMax)
    return error(Code::E_AMOUNT, "the value must be positive and within the limit for amounts",
                 "valuation.value_minor");
  if (claim.low_minor() == 0 && claim.high_minor() == 0) return {};
  if (claim.low_minor() < 0 || claim.low_minor() > claim.value_minor())
    return error(Code::E_AMOUNT, "the lower bound must be between 0 and the value", "valuation.low_minor");
  if (claim.high_minor() < claim.value_minor())
    return error(Code::E_AMOUNT, "the upper bound must be at least the value", "valuation.high_minor");
  return {};
}

// Otherwise one local regulator could accredit a company, and then grant it government data.
Result<void> check_accreditable(Execution& execution, const proto::AttestationState*,
                                proto::AttestationState& state) {
  const std::string& oid = state.scope().organisation();
  if (state.scope().activity() != proto::ACTIVITY_DEPARTMENT || is_government_body(execution, oid)) return {};
  if (is_national_regulator(execution, state.issuer())) return {};
  return error(Code::E_SCOPE,
               UserMessage("{} is not registered as a government body; only a national regulator can "
                           "accredit it as a department",
                           oid),
               "scope.organisation");
}

Result<void> appoint_cdo(Execution& execution, const proto::AttestationState*,
                         proto::AttestationState& state) {
  CIRCULA_TRY(execution.require(state.issuer(), kOfficer, "signers"));
  return execution.require(state.issuer(), kCdo, "signers");
}

Result<void> check_assessable(Execution& execution, const proto::AttestationState*,
                              proto::AttestationState& state) {
  if (state.scope().subject().empty()) return {};
  CIRCULA_TRY(const auto title, find_registered(execution, state.scope().subject(), "scope.subject"));
  if (!is_title_over(execution, title)) return {};
  return error(Code::E_STATE, "the title has ended and can no longer be assessed", "scope.subject");
}

// Prevents a holder from replacing poor scores with those of a more lenient assessor.
Result<void> assess_quality(Execution& execution, const proto::AttestationState* previous,
                            proto::AttestationState& state) {
  CIRCULA_TRY(check_assessable(execution, previous, state));
  if (previous == nullptr || previous->issuer() == state.issuer() ||
      !is_in_force(*previous, execution.time_s() + kAttestationRenewalSeconds))
    return {};
  return error(
      Code::E_STATE,
      UserMessage("{} has assessed the quality; another assessor can replace its report from {}, or once "
                  "it is revoked",
                  previous->issuer(), format_time(previous->to_s() - kAttestationRenewalSeconds)),
      "scope.subject");
}

Result<void> assess_value(Execution& execution, const proto::AttestationState* previous,
                          proto::AttestationState& state) {
  CIRCULA_TRY(execution.codes().check_currency(state.valuation().currency(), "valuation.currency"));
  return check_assessable(execution, previous, state);
}

}  // namespace

std::optional<Veto> compliance_gate(Execution& execution, const Target& target) {
  if (!chain_terms(execution).compliance_required()) return std::nullopt;
  const auto assessment = require_attestation(execution, proto::ATTESTATION_KIND_COMPLIANCE,
                                              title_scope(target.id, target.version), {});
  return assessment ? std::nullopt : std::optional(Veto{assessment.error()});
}

const AttestationRule kCredentialRule = {.kind = proto::ATTESTATION_KIND_CREDENTIAL,
                                         .scopes = {kScopeOrganisation | kScopeActivity},
                                         .issuer = Issuer::kRegulator,
                                         .days_max = &proto::Terms::credential_days_max,
                                         .check_claim = check_credential_claim,
                                         .on_issue = check_accreditable};
const AttestationRule kCdoRule = {.kind = proto::ATTESTATION_KIND_CDO,
                                  .scopes = {kScopeOrganisation},
                                  .issuer = Issuer::kClient,
                                  .days_max = &proto::Terms::cdo_days_max,
                                  .on_issue = appoint_cdo};
const AttestationRule kConformityRule = {
    .kind = proto::ATTESTATION_KIND_CONFORMITY,
    .scopes = {kScopeTitle | kScopeVersion | kScopeStandard, kScopeOrganisation | kScopeStandard},
    .issuer = Issuer::kAssessor,
    .credential = proto::ACTIVITY_CONFORMITY,
    .days_max = &proto::Terms::conformity_days_max,
    .check_claim = check_conformity_claim,
    .on_issue = check_assessable};
const AttestationRule kQualityRule = {.kind = proto::ATTESTATION_KIND_QUALITY,
                                      .scopes = {kScopeTitle | kScopeVersion},
                                      .issuer = Issuer::kAssessor,
                                      .credential = proto::ACTIVITY_QUALITY,
                                      .days_max = &proto::Terms::quality_days_max,
                                      .check_claim = check_quality_claim,
                                      .on_issue = assess_quality};
const AttestationRule kComplianceRule = {.kind = proto::ATTESTATION_KIND_COMPLIANCE,
                                         .scopes = {kScopeTitle | kScopeVersion},
                                         .issuer = Issuer::kAssessor,
                                         .credential = proto::ACTIVITY_COMPLIANCE,
                                         .days_max = &proto::Terms::compliance_days_max,
                                         .on_issue = check_assessable};
const AttestationRule kValuationRule = {.kind = proto::ATTESTATION_KIND_VALUATION,
                                        .scopes = {kScopeTitle | kScopeClient},
                                        .issuer = Issuer::kAssessor,
                                        .credential = proto::ACTIVITY_VALUATION,
                                        .days_max = &proto::Terms::valuation_days_max,
                                        .check_claim = check_valuation_claim,
                                        .on_issue = assess_value};

}  // namespace circula::ledger
