#include "ledger/members/terms.h"

namespace circula::ledger {
namespace {

constexpr EffectType kChainTermsEffects[] = {effect_type<proto::Terms>(kEffectTerms, "terms set")};
constexpr SubjectFields kChainTermsSubjects[] = {
    subject_fields<proto::Terms>(SubjectKind::kConfig, "config/terms", nothing_at_stake)};

}  // namespace

const Family kTermsFamily = {"terms", {}, kChainTermsEffects, kChainTermsSubjects, {}};

proto::Terms default_terms() {
  constexpr std::uint32_t kOneYear = 366, kThreeYears = 1'096, kFiveYears = 1'827;
  proto::Terms terms;
  terms.set_erasure_working_days(15);
  terms.set_clearing_working_days(2);
  terms.set_dispute_reply_working_days(10);
  terms.set_dispute_ruling_working_days(40);
  terms.set_assessor_years_max(3);
  terms.set_export_contract_persons(100'000);
  terms.set_export_assessment_persons(1'000'000);
  terms.set_export_assessment_sensitive_persons(10'000);
  terms.set_credential_days_max(kFiveYears);
  terms.set_cdo_days_max(kFiveYears);
  terms.set_conformity_days_max(kThreeYears);
  terms.set_quality_days_max(kOneYear);
  terms.set_compliance_days_max(kOneYear);
  terms.set_valuation_days_max(kOneYear);
  terms.set_deidentification_days_max(kFiveYears);
  terms.set_basis_days_max(kFiveYears);
  terms.set_risk_days_max(kOneYear);
  terms.set_export_days_max(kThreeYears);
  terms.set_catalogue_review_working_days(2);
  terms.set_share_unconditional_working_days(1);
  terms.set_share_conditional_working_days(10);
  terms.set_share_extension_working_days(10);
  terms.set_share_provision_working_days(20);
  terms.set_share_correction_working_days(10);
  terms.set_operation_years_max(5);
  terms.set_operation_margin_percent_max(6);
  terms.set_operation_tolerance_percent(10);
  return terms;
}

proto::Terms chain_terms(Execution& execution) {
  auto stored = execution.read<proto::Terms>(config_key("terms"));
  return stored ? *std::move(stored) : default_terms();
}

void write_terms(Execution& execution, const proto::Terms& terms) {
  execution.change(config_key("terms"), kEffectTerms, terms, terms);
}

void initialise_terms(Execution& execution) {
  if (!execution.rules().has(Feature::kTerms) || execution.exists(config_key("terms"))) return;
  proto::Terms terms = default_terms();
  terms.set_in_force_since_s(execution.time_s());
  write_terms(execution, terms);
}

}  // namespace circula::ledger
