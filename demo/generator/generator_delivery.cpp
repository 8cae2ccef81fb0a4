#include "demo/generator/generator_delivery.h"

#include <fmt/ranges.h>
#include <memory>

#include "cli/records/contract_defaults.h"
#include "demo/generator/generator_documents.h"
#include "demo/generator/generator_listings.h"
#include "demo/generator/generator_products.h"
#include "demo/generator/generator_samples.h"
#include "demo/generator/generator_trade.h"
#include "ledger/controls/mandate.pb.h"
#include "ledger/trade/delivery.pb.h"
#include "ledger/trade/offer.pb.h"
#include "ledger/trade/paid_months.h"
#include "ledger/trade/subscription.h"
#include "ledger/values/feature.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

// The month that the buyer pays for then ends 11 days after the generated year, so it is due for renewal.
constexpr std::int64_t kPurchaseDay = kGeneratedLastDay - 21;

// By the month, on the standard terms.
void write_standing_offer(GeneratorYearPlan& year, const GeneratedProduct& product) {
  proto::StandingOffer body;
  body.mutable_offer()->set_listing(bytes_of(product.listing));
  proto::OfferTerms& terms = *body.mutable_offer()->mutable_terms();
  terms.set_seller(product.item.applicant->oid);
  for (const auto act : {proto::LICENCE_ACT_VIEW, proto::LICENCE_ACT_QUERY, proto::LICENCE_ACT_DOWNLOAD,
                         proto::LICENCE_ACT_PROCESS})
    terms.add_acts(act);
  *terms.mutable_modes() =
      sample_listing_details(year.language, sector_of(product.item.portfolio), *product.sample).modes();
  terms.set_licence_days(product.sample == &kDeliverableSample ? ledger::kPaidMonthsLicenceDays
                                                               : contract_default("/licence_days"));
  terms.set_retention_days(30);  // as in the listing's document
  terms.set_forum(year.member("arbitrator").oid);
  terms.set_delivery_days(contract_default("/offer/delivery_days"));
  terms.set_acceptance_days(contract_default("/acceptance_days"));
  terms.set_cure_days(contract_default("/subscription/cure_days"));
  *terms.mutable_text() = listing_terms(year, product);
  terms.set_quantity_min(1);
  terms.set_quantity_max(contract_default("/offer/months_max"));
  terms.set_period_months(1);
  terms.set_snapshot_months(1);
  year.diary.write(15, body, {&product.item.applicant->cdo(), &product.exchange->officer()},
                   ledger::Code::E_OK, {}, 3);
  ++year.truth.counts["standing_offers"];
}

// The seller has yet to settle this sale, so its partner is waiting for a share.
void buy_one_month(GeneratorYearPlan& year, const GeneratedProduct& product, const std::string& connector) {
  const GeneratedOrganisation& buyer = year.member("buyer");
  pay_in(year, buyer, *product.exchange, product.price_minor);
  proto::OfferedContract purchase;
  proto::ContractBuy& buy = *purchase.mutable_buy();
  buy.set_listing(bytes_of(product.listing));
  buy.set_price_version(product.price_version);
  buy.set_offer_version(1);
  buy.set_quantity(1);
  buy.set_purpose(product.purpose());
  buy.set_total_minor(product.price_minor);
  const std::string contract = bytes_of(
      object_of(year.diary.write(17, purchase, {&buyer.cdo(), &buyer.finance()}, ledger::Code::E_OK, {}, 2)));
  year.truth.accounts[{buyer.oid, product.exchange->oid}] -= product.price_minor;

  proto::Delivery delivery;
  delivery.set_contract(contract);
  delivery.set_milestone(1);
  proto::DeliveryStart& start = *delivery.mutable_start();
  start.set_mode(proto::DELIVERY_MODE_FILE);
  start.set_environment(proto::DELIVERY_ENVIRONMENT_PLAIN);
  start.set_provider_process(connector);
  start.set_consumer_process("token");
  year.diary.write(20, delivery, {&product.item.applicant->cdo()});
  const std::string file = demo_arrivals(year.language);
  proto::DeliveryComplete& complete = *delivery.mutable_complete();
  complete.mutable_content()->set_suite(1);
  complete.mutable_content()->set_digest(std::string(crypto::sha256(file).text()));
  complete.set_size_bytes(file.size());
  year.diary.write(20, delivery, {&product.item.applicant->cdo()});

  proto::Acceptance acceptance;
  acceptance.set_contract(contract);
  acceptance.set_milestone(1);
  acceptance.mutable_accept()->set_score_ppm(ledger::kWholePpm);
  year.diary.write(22, acceptance, {&buyer.cdo()});
}

void write_hosting_mandate(GeneratorYearPlan& year, const GeneratedProduct& product) {
  proto::Delegate body;
  proto::MandateTerms& terms = *body.mutable_grant();
  terms.set_principal(product.item.applicant->oid);
  terms.set_agent(product.exchange->oid);
  terms.add_record_types(proto::MANDATE_TYPE_DELIVERY);
  terms.add_products(bytes_of(product.item.id));
  terms.set_currency("CNY");
  terms.set_deal_limit_minor(contract_default("/hosting/limit_minor"));
  terms.set_total_limit_minor(terms.deal_limit_minor());
  terms.set_to_s(ledger::end_of_day_after(year.diary.now_s(), contract_default("/certificate_days")));
  year.diary.write(4, body, {&product.item.applicant->cdo(), &product.exchange->cdo()});
}

std::shared_ptr<GeneratedProduct> plan_offered_product(GeneratorYearPlan& year, const SampleProduct& sample,
                                                       const Bilingual& asset_title, const char* label) {
  const auto product = std::make_shared<GeneratedProduct>();
  year.at_day(kGeneratedLastDay - 60, [&year, &sample, asset_title, product] {
    product->sample = &sample;
    product->exchange = &year.member("exchange-a");
    product->item.applicant = &year.member("provider");
    product->item.portfolio = kProviderPortfolio;
    product->item.terms = story_terms(*product, year.member("vendor-b"));
    list_story_product(year, *product, asset_title);
  });
  year.at_day(kPurchaseDay, [&year, product, label] {
    year.truth.labels[label] = {ledger::product_key(product->item.id)};
    if (has_feature(year.rules, ledger::Feature::kStandingOffers)) write_standing_offer(year, *product);
  });
  return product;
}

}  // namespace

const SampleProduct kDeliverableSample = {{"Berthing times", "船舶靠泊时刻"},
                                          ledger::proto::PRODUCT_KIND_API,
                                          ledger::proto::PRODUCT_UNIT_MONTH,
                                          100,
                                          1,
                                          {"Berthing times at each terminal, as a file and through an API.",
                                           "各码头的船舶靠泊时刻，以文件和 API 方式提供。"}};

const SampleProduct kSubscriptionSample = {
    {"Container throughput", "集装箱吞吐量"},
    ledger::proto::PRODUCT_KIND_DATASET,
    ledger::proto::PRODUCT_UNIT_MONTH,
    60,
    1,
    {"Containers handled at each terminal, as a folder that gains one CSV file every week.",
     "各码头的集装箱吞吐量，以文件夹方式提供，每周新增一个 CSV 文件。"}};

void plan_deliverable_products(GeneratorYearPlan& year, const std::string& connector) {
  const auto api = plan_offered_product(year, kDeliverableSample, {"Berth sensor readings", "泊位感应数据"},
                                        "deliverable");
  const auto folder = plan_offered_product(year, kSubscriptionSample,
                                           {"Quay crane counters", "岸桥作业计数数据"}, "subscription");
  year.at_day(kPurchaseDay, [&year, api, folder, connector] {
    write_hosting_mandate(year, *folder);
    if (has_feature(year.rules, ledger::Feature::kStandingOffers)) buy_one_month(year, *api, connector);
  });
}

std::string demo_arrivals(Language language) {
  std::string text;
  for (const auto& row : sample_rows(kDeliverableSample, language))
    text += fmt::format("{}\n", fmt::join(row, ","));
  return text;
}

}  // namespace circula::cli
