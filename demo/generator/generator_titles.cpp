#include "demo/generator/generator_titles.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "demo/generator/generator_attestations.h"
#include "demo/generator/generator_documents.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/objection.pb.h"
#include "ledger/assets/reg_order.pb.h"
#include "ledger/assets/title.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/trade/lending.pb.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"
#include "ledger/values/feature.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::Code;
using ledger::ObjectKind;
using ledger::ShortId;

constexpr std::int64_t kTitlesFromDay = 30;
constexpr std::int64_t kTitlesToDay = 250;
constexpr std::int64_t kShortTitleDays = 60;
constexpr std::int64_t kGrantDays = 300, kGrantRevokedAfterDays = 40;
constexpr std::uint64_t kSharedAtScale1 = 100, kLapsedAtScale1 = 60, kObjectionsAtScale1 = 80,
                        kLicencesAtScale1 = 60;

// The first title of a pair suits the provider, and the second the vendor.
using TitlePair = std::array<Bilingual, 2>;
constexpr TitlePair kSharedTitles = {{{"Tide gauge readings", "潮位观测"}, {"Ferry ridership", "轮渡客流"}}};
constexpr TitlePair kLicensedTitles = {{{"Quay crane cycles", "岸桥作业"}, {"Bridge traffic", "大桥车流"}}};
constexpr TitlePair kLapsingTitles = {
    {{"Boat show visitors", "船展客流"}, {"Marathon detours", "马拉松绕行"}}};
constexpr TitlePair kDisputedTitles = {
    {{"Port road traffic", "疏港车流"}, {"Lorry queue times", "货车排队时长"}}};

std::string paired_title(const GeneratorYearPlan& year, const TitlePair& titles, std::uint64_t number) {
  return sample_title(year.language, titles[number % 2], number / 2);
}

const GeneratedOrganisation& provider_of(const GeneratorYearPlan& year, std::uint64_t number) {
  return *all_of_kind(year.world, proto::ORG_KIND_PROVIDER)[number % 2];
}

ShortId apply(GeneratorYearPlan& year, const GeneratedOrganisation& applicant, const std::string& title) {
  return apply_for_title(year, applicant, plain_description(year.seed, title));
}

void publish(GeneratorYearPlan& year, const ShortId& asset) {
  proto::TitleDecision body;
  body.mutable_notice()->set_subject(bytes_of(asset));
  year.diary.write(8, body, {&registrar_of(year.world).cdo()}, Code::E_OK, {}, 2);
}

// A day after the notice.
void later(GeneratorYearPlan& year, std::function<void()> action) {
  const std::int64_t over_s = ledger::WorkCalendar().deadline(year.diary.now_s(), year.notice_working_days);
  year.at_time(over_s + ledger::kSecondsPerDay + 9 * 3600, std::move(action));
}

proto::TitleDecision issue_to(const GeneratorYearPlan& year, const ShortId& asset,
                              const GeneratedOrganisation& holder, std::int64_t days) {
  proto::TitleDecision body;
  proto::CertifyIssue& issue = *body.mutable_issue()->mutable_issue();
  issue.set_subject(bytes_of(asset));
  issue.set_valid_to_s(year.diary.now_s() + days * ledger::kSecondsPerDay);
  for (auto* table : {issue.mutable_holding(), issue.mutable_use(), issue.mutable_operation()}) {
    proto::Holder& all = *table->Add();
    all.set_oid(holder.oid);
    all.set_ppm(ledger::kWholePpm);
  }
  return body;
}

void certify(GeneratorYearPlan& year, const proto::TitleDecision& body, Code outcome = Code::E_OK,
             std::string_view what = {}) {
  year.diary.write(8, body, {&registrar_of(year.world).cdo()}, outcome, what, 2);
  if (outcome == Code::E_OK) ++year.truth.counts["certificates"];
}

void share_data(GeneratorYearPlan& year, std::uint64_t number) {
  const std::string title = paired_title(year, kSharedTitles, number);
  const ShortId first = apply(year, provider_of(year, 0), title);
  const ShortId second = apply(year, provider_of(year, 1), title);
  publish(year, first);
  publish(year, second);
  later(year, [&year, first, second, title] {
    certify(year, issue_to(year, first, provider_of(year, 0), 700));
    proto::TitleDecision beside = issue_to(year, second, provider_of(year, 1), 700);
    certify(year, beside, Code::E_DUP_CONTENT, "a second title without a reason");
    beside.mutable_issue()->set_beside_because(
        year.text({"Both applicants collected the data.", "双方共同采集。"}));
    certify(year, beside);
    year.truth.labels["shared data"].push_back(
        crypto::to_hex(crypto::as_bytes(plain_description(year.seed, title).content().digest())));
  });
}

proto::Licence licence_to(const GeneratorYearPlan& year, const GeneratedOrganisation& licensee,
                          std::uint32_t onward) {
  proto::Licence body;
  proto::LicenceGrant& grant = *body.mutable_grant();
  grant.set_licensee(licensee.oid);
  grant.set_royalty_ppm(20'000);
  proto::LicenceTerms& terms = *grant.mutable_terms();
  terms.add_acts(proto::LICENCE_ACT_PROCESS);
  if (onward > 0) terms.add_acts(proto::LICENCE_ACT_SUBLICENSE);
  terms.add_purposes("research");
  terms.set_from_s(year.diary.now_s());
  terms.set_to_s(year.diary.now_s() + kGrantDays * ledger::kSecondsPerDay);
  terms.set_exclusivity(proto::EXCLUSIVITY_SOLE);
  terms.add_modes(proto::DELIVERY_MODE_API);
  if (has_feature(year.rules, ledger::Feature::kDuties)) terms.set_retention_days(30);
  terms.set_onward_depth(onward);
  return body;
}

// To one alone, who passes it on; every other one is taken back, and ends for both.
void lend(GeneratorYearPlan& year, std::uint64_t number) {
  const GeneratedOrganisation& owner = provider_of(year, number);
  const GeneratedOrganisation& licensee = provider_of(year, number + 1);
  const GeneratedOrganisation& next = *all_of_kind(year.world, proto::ORG_KIND_MERCHANT).front();
  const ShortId asset = apply(year, owner, paired_title(year, kLicensedTitles, number));
  publish(year, asset);
  later(year, [&year, &owner, &licensee, &next, asset, number] {
    certify(year, issue_to(year, asset, owner, 700));
    proto::Licence first = licence_to(year, licensee, 1);
    first.mutable_grant()->set_subject(bytes_of(asset));
    const ShortId grant = object_of(year.diary.write(12, first, {&owner.cdo(), &licensee.cdo()}));
    proto::Licence other = licence_to(year, next, 0);
    other.mutable_grant()->set_subject(bytes_of(asset));
    year.diary.write(12, other, {&owner.cdo(), &next.cdo()}, Code::E_EXCLUSIVE,
                     "a licence beside one to somebody alone");
    other.mutable_grant()->set_grant(bytes_of(grant));
    const ShortId below = object_of(year.diary.write(12, other, {&licensee.cdo(), &next.cdo()}));
    year.truth.labels["licence"].push_back(ledger::object_text(ObjectKind::kGrant, below));
    const bool is_revoked = number % 2 == 1;
    if (has_feature(year.rules, ledger::Feature::kDuties)) {
      const std::int64_t days = (is_revoked ? kGrantRevokedAfterDays : kGrantDays) + 10;
      plan_erasure(year, days, grant, licensee);
      plan_erasure(year, days, below, next);
    }
    if (!is_revoked) return;
    year.days_later(kGrantRevokedAfterDays, [&year, &owner, grant, below] {
      proto::Licence back;
      back.mutable_revoke()->set_grant(bytes_of(grant));
      back.mutable_revoke()->set_reason(year.text({"Used beyond the licensed purpose.", "超出许可用途。"}));
      Signers signers{&owner.cdo()};
      if (has_feature(year.rules, ledger::Feature::kFirmExclusivity))
        signers.push_back(&year.member("regulator").officer());
      year.diary.write(12, back, signers);
      year.truth.labels["licence taken back"].push_back(ledger::object_text(ObjectKind::kGrant, below));
    });
  });
}

void let_lapse(GeneratorYearPlan& year, std::uint64_t number) {
  const GeneratedOrganisation& owner = provider_of(year, number);
  const ShortId asset = apply(year, owner, paired_title(year, kLapsingTitles, number));
  publish(year, asset);
  later(year, [&year, &owner, asset] {
    certify(year, issue_to(year, asset, owner, kShortTitleDays));
    year.truth.labels["lapsed title"].push_back(ledger::object_text(ObjectKind::kAsset, asset));
  });
}

ShortId claim_ownership(GeneratorYearPlan& year, const ShortId& asset,
                        const GeneratedOrganisation& objector) {
  proto::Objection body;
  body.mutable_open()->set_subject(bytes_of(asset));
  body.mutable_open()->set_ground(proto::OBJECTION_GROUND_OWNERSHIP);
  body.mutable_open()->set_note(year.text({"Our sensors collected this data.", "该数据由我方设备采集。"}));
  return object_of(year.diary.write(9, body, {&objector.cdo()}));
}

void object_to(GeneratorYearPlan& year, std::uint64_t number) {
  const GeneratedOrganisation& owner = provider_of(year, number);
  const ShortId asset = apply(year, owner, paired_title(year, kDisputedTitles, number));
  publish(year, asset);
  const ShortId objection = claim_ownership(year, asset, provider_of(year, number + 1));
  later(year, [&year, &owner, asset, number, objection] {
    certify(year, issue_to(year, asset, owner, 700), Code::E_OBJECTION_OPEN, "a title that is objected to");
    const bool upheld = number % 2 == 0;
    proto::Objection decision;
    proto::ObjectionResolve& resolve = *decision.mutable_resolve();
    resolve.set_objection(bytes_of(objection));
    resolve.set_upheld(upheld);
    resolve.set_reason(upheld
                           ? year.text({"The objector owns the sensors.", "设备属异议人所有。"})
                           : year.text({"The sensors were sold with their data.", "设备及数据已一并转让。"}));
    *resolve.mutable_document() = generated_digest("ruling " + std::to_string(number));
    year.diary.write(9, decision, {&registrar_of(year.world).officer()});
    if (!upheld) certify(year, issue_to(year, asset, owner, 700));
    year.truth.labels[upheld ? "objection upheld" : "objection refused"].push_back(
        ledger::object_text(ObjectKind::kObjection, objection));
  });
}

ShortId apply_with_declaration(GeneratorYearPlan& year, const GeneratedOrganisation& applicant,
                               const Bilingual& title) {
  proto::AssetDescription description = plain_description(year.seed, year.text(title));
  *description.add_evidence() = source_declaration(year, applicant, description.title());
  const ShortId asset = apply_for_title(year, applicant, description);
  year.truth.labels["open application"].push_back(ledger::object_text(ObjectKind::kAsset, asset));
  return asset;
}

void plan_open_applications(GeneratorYearPlan& year, std::int64_t last_day) {
  year.at_day(last_day - 28, [&year] {
    const ShortId asset =
        apply_with_declaration(year, year.member("merchant"), {"Weighbridge records", "货车过磅记录"});
    publish(year, asset);
    (void)claim_ownership(year, asset, provider_of(year, 0));
  });
  year.at_day(last_day - 11, [&year] {
    publish(year, apply_with_declaration(year, provider_of(year, 0), {"Shore power usage", "岸电用量"}));
  });
  year.at_day(last_day, [&year] {
    (void)apply_with_declaration(year, provider_of(year, 1), {"Shared bike trips", "共享单车骑行"});
  });
}

// Freezes a core asset and its products.
void freeze_lineage(GeneratorYearPlan& year) {
  const auto sold = std::ranges::find_if(year.products, [](const GeneratedProduct& product) {
    return product.item.portfolio == kFrozenPortfolio && product.sample->depth == 1 &&
           product.price_version > 0;
  });
  if (sold == year.products.end()) return;
  const ShortId& asset = sold->item.sources.front();
  proto::RegOrder body;
  proto::RegFreeze& freeze = *body.mutable_freeze();
  freeze.set_subject(bytes_of(asset));
  freeze.set_with_products(true);
  freeze.set_reason(year.text({"Suspected collection without consent.", "涉嫌未经同意采集。"}));
  *freeze.mutable_document() = generated_digest("order of the regulator");
  year.diary.write(33, body, {&all_of_kind(year.world, proto::ORG_KIND_REGULATOR).front()->officer()});
  year.truth.labels["frozen title"].push_back(ledger::object_text(ObjectKind::kAsset, asset));

  proto::Order order;
  order.mutable_place()->set_listing(bytes_of(sold->listing));
  order.mutable_place()->set_price_version(sold->price_version);
  order.mutable_place()->set_quantity(1);
  order.mutable_place()->set_total_minor(sold->price_minor);
  order.mutable_place()->set_purpose(sold->purpose());
  order.mutable_place()->set_open_until_s(year.diary.now_s() + ledger::kSecondsPerDay);
  year.diary.write(16, order, {&all_of_kind(year.world, proto::ORG_KIND_BUYER).front()->officer()},
                   Code::E_FROZEN, "an order of what was made of frozen data");
}

// Evenly over the year.
void plan_each(GeneratorYearPlan& year, std::uint64_t at_scale_1,
               void (*begin)(GeneratorYearPlan&, std::uint64_t)) {
  const std::uint64_t count = std::max<std::uint64_t>(year.scaled(at_scale_1), 2);
  for (std::uint64_t number = 0; number < count; ++number) {
    const auto day = kTitlesFromDay + static_cast<std::int64_t>(number) * (kTitlesToDay - kTitlesFromDay) /
                                          static_cast<std::int64_t>(count);
    year.at_day(day, [&year, begin, number] { begin(year, number); });
  }
}

}  // namespace

ShortId apply_for_title(GeneratorYearPlan& year, const GeneratedOrganisation& applicant,
                        const proto::AssetDescription& description) {
  proto::TitleApplication body;
  *body.mutable_description() = description;
  for (const auto right : {proto::RIGHT_KIND_HOLDING, proto::RIGHT_KIND_USE, proto::RIGHT_KIND_OPERATION})
    body.mutable_description()->add_rights_claimed(right);
  body.mutable_description()->set_region("3501");  // where others are used: none of these ever is
  body.add_applicants(applicant.oid);
  body.set_basis(proto::TITLE_BASIS_OWN);
  ++year.truth.counts["applications of version 2"];
  Signers signers{&applicant.cdo()};
  if (description.grade() >= ledger::kGradeImportant) signers.push_back(&applicant.officer());
  return object_of(year.diary.write(6, body, signers, Code::E_OK, {}, 2));
}

void certify_after_notice(GeneratorYearPlan& year, const ShortId& title, const GeneratedOrganisation& holder,
                          const std::function<void()>& then) {
  const GeneratedOrganisation& registrar = registrar_of(year.world);
  const Signers both{&registrar.cdo(), &registrar.officer()};  // as important data requires
  proto::TitleDecision notice;
  notice.mutable_notice()->set_subject(bytes_of(title));
  year.diary.write(8, notice, both, Code::E_OK, {}, 2);
  later(year, [&year, &holder, title, both, then] {
    year.diary.write(8, issue_to(year, title, holder, 700), both, Code::E_OK, {}, 2);
    ++year.truth.counts["certificates"];
    if (then) then();
  });
}

void plan_titles(GeneratorYearPlan& year, std::int64_t last_day) {
  plan_each(year, kSharedAtScale1, share_data);
  plan_each(year, kLapsedAtScale1, let_lapse);
  plan_each(year, kObjectionsAtScale1, object_to);
  plan_each(year, kLicencesAtScale1, lend);
  plan_open_applications(year, last_day);
  year.at_day(last_day, [&year] { freeze_lineage(year); });
}

}  // namespace circula::cli
