#include "demo/generator/generator_delivery.h"

#include <memory>

#include "cli/records/contract_defaults.h"
#include "demo/generator/generator_documents.h"
#include "demo/generator/generator_listings.h"
#include "demo/generator/generator_products.h"
#include "ledger/trade/offer.pb.h"
#include "ledger/values/feature.h"

namespace circula::cli {
namespace {

// On the standard terms. The folder is offered by subscription.
void write_standing_offer(GeneratorYearPlan& year, const GeneratedProduct& product) {
  namespace proto = ledger::proto;
  proto::StandingOffer body;
  body.mutable_offer()->set_listing(bytes_of(product.listing));
  proto::OfferTerms& terms = *body.mutable_offer()->mutable_terms();
  terms.set_seller(product.item.applicant->oid);
  for (const auto act : {proto::LICENCE_ACT_VIEW, proto::LICENCE_ACT_QUERY, proto::LICENCE_ACT_DOWNLOAD,
                         proto::LICENCE_ACT_PROCESS})
    terms.add_acts(act);
  *terms.mutable_modes() =
      sample_listing_details(year.language, sector_of(product.item.portfolio), *product.sample).modes();
  terms.set_licence_days(contract_default("/licence_days"));
  terms.set_retention_days(30);  // as in the listing's document
  terms.set_forum(year.member("arbitrator").oid);
  terms.set_delivery_days(contract_default("/offer/delivery_days"));
  terms.set_acceptance_days(contract_default("/acceptance_days"));
  terms.set_cure_days(contract_default("/subscription/cure_days"));
  *terms.mutable_text() = listing_terms(year, product);
  terms.set_quantity_min(1);
  terms.set_quantity_max(1);
  if (product.sample == &kSubscriptionSample) {
    terms.set_quantity_max(contract_default("/offer/months_max"));
    terms.set_period_months(1);
    terms.set_snapshot_months(1);
  }
  year.diary.write(15, body, {&product.item.applicant->cdo(), &product.exchange->officer()},
                   ledger::Code::E_OK, {}, 3);
  ++year.truth.counts["standing_offers"];
}

void plan_unsold_product(GeneratorYearPlan& year, const SampleProduct& sample, const Bilingual& asset_title,
                         const char* label) {
  const auto product = std::make_shared<GeneratedProduct>();
  year.at_day(kGeneratedLastDay - 60, [&year, &sample, asset_title, product] {
    product->sample = &sample;
    product->exchange = &year.member("exchange-a");
    product->item.applicant = &year.member("provider");
    product->item.portfolio = kProviderPortfolio;
    product->item.terms = story_terms(*product, year.member("vendor-b"));
    list_story_product(year, *product, asset_title);
  });
  year.at_day(kGeneratedLastDay, [&year, product, label] {
    year.truth.labels[label] = {ledger::product_key(product->item.id)};
    if (has_feature(year.rules, ledger::Feature::kStandingOffers)) write_standing_offer(year, *product);
  });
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

void plan_deliverable_products(GeneratorYearPlan& year) {
  plan_unsold_product(year, kDeliverableSample, {"Berth sensor readings", "泊位感应数据"}, "deliverable");
  plan_unsold_product(year, kSubscriptionSample, {"Quay crane counters", "岸桥作业计数数据"}, "subscription");
}

}  // namespace circula::cli
