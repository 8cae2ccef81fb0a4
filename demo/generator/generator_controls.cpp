#include "demo/generator/generator_controls.h"

#include "demo/generator/generator_approvals.h"
#include "demo/generator/generator_attestations.h"
#include "ledger/controls/mandate.pb.h"
#include "ledger/controls/policy.pb.h"
#include "ledger/market/listing.pb.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

constexpr std::int64_t kAppointmentsFromDay = 25;  // all traders have been admitted
constexpr std::int64_t kBuyerControlsDay = 340;

// Departments and exchanges have provinces, and adopt the role sooner than traders.
bool appoints_cdo(const GeneratedOrganisation& organisation, std::size_t number) {
  if (!organisation.admitted_by.empty()) return number % 4 == 0;
  if (organisation.is(proto::ORG_KIND_DEPARTMENT)) return number % 3 != 0;
  if (organisation.is(proto::ORG_KIND_EXCHANGE)) return number % 3 == 0;
  return organisation.is(proto::ORG_KIND_PROVIDER) || organisation.is(proto::ORG_KIND_BUYER);
}

void plan_cdo_appointments(GeneratorYearPlan& year) {
  for (std::size_t number = 0; number < year.world.size(); ++number) {
    const GeneratedOrganisation& organisation = year.world[number];
    if (!appoints_cdo(organisation, number)) continue;
    year.days_later(static_cast<std::int64_t>(number % 10) * 28, [&year, &organisation] {
      proto::Attest body = attestation_about(year, ledger::organisation_scope(organisation.oid));
      body.mutable_cdo();
      write_attestation(year, body, {&organisation.officer(), &organisation.cdo()});
    });
  }
}

GeneratedDraft broker_mandate_draft(GeneratorYearPlan& year, const GeneratedOrganisation& principal) {
  const GeneratedOrganisation& broker = year.member("broker");
  proto::Delegate body;
  proto::MandateTerms& terms = *body.mutable_grant();
  terms.set_principal(principal.oid);
  terms.set_agent(broker.oid);
  terms.add_record_types(proto::MANDATE_TYPE_ORDER);
  terms.set_currency("CNY");
  terms.set_deal_limit_minor(20'000'000);
  terms.set_total_limit_minor(60'000'000);
  terms.set_to_s(ledger::start_of_day(ledger::day_number({2024, 1, 1})));
  return year.diary.draft(4, body, {&principal.cdo(), &broker.cdo()});
}

void set_buyer_controls(GeneratorYearPlan& year) {
  const GeneratedOrganisation& buyer = year.member("buyer");
  proto::ApprovalPolicy body;
  body.mutable_set()->set_currency("CNY");
  proto::PolicyRule& rule = *body.mutable_set()->add_approval_rules();
  rule.set_record_type(17);
  rule.set_min_amount_minor(30'000'000);
  rule.set_cdo_keys(1);
  year.diary.write(3, body, {&buyer.officer()});

  const ledger::ShortId mandate = object_of(year.diary.submit(broker_mandate_draft(year, buyer)));
  year.buyer_mandate = {buyer.oid, mandate};
  year.truth.labels["mandate"].push_back(ledger::mandate_key(mandate));
}

// A second mandate waits for the broker, and a price change for the exchange.
void leave_offers_unsigned(GeneratorYearPlan& year) {
  const GeneratedOrganisation& merchant = year.member("merchant");
  leave_in_inbox(year, broker_mandate_draft(year, merchant), {&merchant.cdo()});

  const GeneratedProduct& product = product_of(year, kProviderPortfolio, 2);
  const crypto::SigningKey* seller = &product.item.applicant->cdo();
  proto::Listing body;
  body.mutable_price()->set_listing(bytes_of(product.listing));
  body.mutable_price()->set_price_minor(product.price_minor * 9 / 10);
  leave_in_inbox(year, year.diary.draft(15, body, {seller, &product.exchange->cdo()}), {seller});
}

}  // namespace

void plan_controls(GeneratorYearPlan& year) {
  year.at_day(kAppointmentsFromDay, [&year] { plan_cdo_appointments(year); });
  year.at_day(kBuyerControlsDay, [&year] { set_buyer_controls(year); });
  year.at_day(kGeneratedLastDay, [&year] { leave_offers_unsigned(year); });
}

}  // namespace circula::cli
