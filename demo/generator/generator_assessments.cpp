#include "demo/generator/generator_assessments.h"

#include "demo/generator/generator_approvals.h"
#include "demo/generator/generator_documents.h"
#include "ledger/decisions/resolution.pb.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::Code;

constexpr std::int64_t kAccreditationDay = 10;
constexpr std::int64_t kSubsidiaryDay = 100;
constexpr std::int64_t kSwitchesDay = 132;
constexpr const char* kMaturityStandard = "GB/T 36073-2018";
constexpr const char* kDescriptionStandard = "GB/T 36343-2018";

std::vector<const GeneratedOrganisation*> accredited_assessors(const GeneratorYearPlan& year) {
  auto assessors = all_of_kind(year.world, proto::ORG_KIND_ASSESSOR);
  assessors.resize(std::min<std::size_t>(assessors.size(), 8 + year.scaled(52)));
  return assessors;
}

void accredit_assessor(GeneratorYearPlan& year, const GeneratedOrganisation& assessor,
                       std::initializer_list<proto::Activity> activities) {
  proto::Attest body = attestation_about(year, ledger::organisation_scope(assessor.oid));
  for (const proto::Activity activity : activities) body.mutable_credential()->add_activities(activity);
  write_attestation(year, body, {&year.member("regulator").officer()});
}

// The regulator also signs, so that there is no veto window.
void turn_on_switches(GeneratorYearPlan& year) {
  Signers officers;
  for (const char* name : {"exchange-a", "exchange-b", "exchange-c", "regulator"})
    officers.push_back(&year.member(name).officer());
  for (const char* parameter : {"risk_required", "compliance_required"}) {
    proto::Resolution body;
    body.mutable_propose()->mutable_parameter()->set_parameter(parameter);
    body.mutable_propose()->mutable_parameter()->set_after(1);
    year.diary.write(37, body, officers, Code::E_OK, {}, 2);
  }
  year.truth.labels["switches"] = {ledger::config_key("terms")};
}

proto::Attest generated_quality(GeneratorYearPlan& year, const proto::AttestationScope& scope) {
  Draw draw(year.seed + year.truth.records.size());
  const std::int64_t lowest_permille = draw.between(740, 940);
  const auto score = [&] {
    return static_cast<std::uint32_t>(1'000 * (lowest_permille + draw.between(0, 55)));
  };
  proto::Attest body = attestation_about(year, scope);
  proto::QualityClaim& scores = *body.mutable_quality();
  scores.set_conformance_ppm(score());
  scores.set_completeness_ppm(score());
  scores.set_accuracy_ppm(score());
  scores.set_consistency_ppm(score());
  scores.set_timeliness_ppm(score());
  scores.set_accessibility_ppm(score());
  return body;
}

proto::Attest generated_conformity(GeneratorYearPlan& year, const proto::AttestationScope& scope,
                                   const char* standard, std::uint32_t level = 0) {
  proto::Attest body = attestation_about(year, scope);
  body.mutable_scope()->set_standard(standard);
  body.mutable_conformity()->set_level(level);
  return body;
}

// The titles of the demo's two sellers have real reports.
void write_assessment(GeneratorYearPlan& year, proto::Attest body, const GeneratedAsset& title) {
  const GeneratedOrganisation& assessor = portfolio_assessor(year, title.portfolio);
  if (title.portfolio < kFirstTraderPortfolio)
    *body.mutable_document() = assessment_report(year, assessor, title, body);
  write_attestation(year, body, {&assessor.cdo(), &title.applicant->cdo()});
}

// One company in three buys only the assessments that the rules require.
bool is_assessed_voluntarily(std::size_t portfolio) { return portfolio % 3 != 2; }

void refuse_subsidiary_valuation(GeneratorYearPlan& year) {
  const GeneratedAsset& asset = asset_of(year, kProviderPortfolio, AssetRole::kCore);
  const GeneratedOrganisation& subsidiary =
      admit_newcomer(year, proto::ORG_KIND_ASSESSOR, {"Marine Appraisal", "海事评估"}, {}, asset.applicant);
  accredit_assessor(year, subsidiary, {proto::ACTIVITY_VALUATION});
  year.diary.write(kGeneratedAttestType, generated_valuation(year, asset.id, *asset.applicant, 30'000'000),
                   {&subsidiary.officer(), &asset.applicant->cdo()}, Code::E_RELATED,
                   "valuation by a subsidiary");
}

// Each waits for one signature: the vendor's, the provider's and the assessor's.
void leave_assessments_unsigned(GeneratorYearPlan& year) {
  const GeneratedAsset& vendors = product_of(year, kVendorPortfolio, 2).item;
  const GeneratedAsset& providers = product_of(year, kProviderPortfolio, 2).item;
  const GeneratedOrganisation& assessor = portfolio_assessor(year, kVendorPortfolio);
  const auto leave = [&](proto::Attest body, const GeneratedAsset& product,
                         const GeneratedOrganisation& requester) {
    *body.mutable_document() = assessment_report(year, requester, product, body);
    year.documents.back().asked_to_sign = (&requester == &assessor ? *product.applicant : assessor).oid;
    leave_in_inbox(year,
                   year.diary.draft(kGeneratedAttestType, body, {&assessor.cdo(), &product.applicant->cdo()}),
                   {&requester.cdo()});
  };
  leave(generated_quality(year, ledger::title_scope(vendors.id, 1)), vendors, assessor);
  leave(generated_valuation(year, providers.id, *providers.applicant, 2'400'000), providers, assessor);
  leave(generated_conformity(year, ledger::title_scope(providers.id, 1), kDescriptionStandard), providers,
        *providers.applicant);
}

}  // namespace

const GeneratedOrganisation& portfolio_assessor(const GeneratorYearPlan& year, std::size_t portfolio) {
  const auto assessors = accredited_assessors(year);
  return *assessors[portfolio < kFirstTraderPortfolio ? 0 : (portfolio - 1) % assessors.size()];
}

bool are_switches_on(const GeneratorYearPlan& year) { return year.truth.labels.contains("switches"); }

proto::Attest generated_valuation(GeneratorYearPlan& year, const ledger::ShortId& title,
                                  const GeneratedOrganisation& client, std::int64_t value_yuan) {
  proto::Attest body = attestation_about(year, ledger::client_scope(title, client.oid));
  proto::ValuationClaim& claim = *body.mutable_valuation();
  claim.set_currency("CNY");
  claim.set_value_minor(value_yuan * 100);
  claim.set_low_minor(value_yuan * 85);
  claim.set_high_minor(value_yuan * 115);
  claim.add_methods(proto::VALUATION_METHOD_COST);
  claim.add_methods(proto::VALUATION_METHOD_INCOME);
  return body;
}

void assess_generated_asset(GeneratorYearPlan& year, const GeneratedAsset& asset) {
  if (!is_assessed_voluntarily(asset.portfolio) || asset.role != AssetRole::kCore) return;
  const GeneratedOrganisation& owner = *asset.applicant;
  const Signers both{&portfolio_assessor(year, asset.portfolio).cdo(), &owner.cdo()};
  const auto size = static_cast<std::uint32_t>(asset.portfolio % 5);
  write_assessment(year, generated_quality(year, ledger::title_scope(asset.id)), asset);
  write_assessment(year, generated_conformity(year, ledger::title_scope(asset.id), kGeneratedQualityStandard),
                   asset);
  write_assessment(
      year, generated_valuation(year, asset.id, owner, 12'000'000 - 1'800'000 * std::int64_t{size}), asset);
  if (size < 2)
    write_attestation(
        year, generated_conformity(year, ledger::organisation_scope(owner.oid), kMaturityStandard, 3 - size),
        both);
}

void assess_generated_product(GeneratorYearPlan& year, const GeneratedProduct& product) {
  const GeneratedAsset& item = product.item;
  const proto::AttestationScope scope = ledger::title_scope(item.id, 1);
  const bool is_voluntary = is_assessed_voluntarily(item.portfolio) && product.sample->depth <= 2;
  if (is_voluntary || are_switches_on(year)) {
    proto::Attest body = attestation_about(year, scope);
    body.mutable_compliance();
    write_assessment(year, body, item);
  }
  if (!is_voluntary) return;
  write_assessment(year, generated_quality(year, scope), item);
  if (product.sample->depth == 1)
    write_assessment(year, generated_conformity(year, scope, kDescriptionStandard), item);
}

void plan_assessments(GeneratorYearPlan& year) {
  year.at_day(kAccreditationDay, [&year] {
    for (const GeneratedOrganisation* assessor : accredited_assessors(year))
      accredit_assessor(year, *assessor,
                        {proto::ACTIVITY_CONFORMITY, proto::ACTIVITY_QUALITY, proto::ACTIVITY_COMPLIANCE,
                         proto::ACTIVITY_VALUATION, proto::ACTIVITY_DEIDENTIFICATION, proto::ACTIVITY_RISK});
  });
  year.at_day(kSubsidiaryDay, [&year] { refuse_subsidiary_valuation(year); });
  year.at_day(kSwitchesDay, [&year] { turn_on_switches(year); });
  year.at_day(kGeneratedLastDay, [&year] { leave_assessments_unsigned(year); });
}

}  // namespace circula::cli
