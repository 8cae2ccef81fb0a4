#include "demo/generator/generator_delivery.h"

#include <memory>

namespace circula::cli {
namespace {

constexpr SampleProduct kDeliverableSample = {{"Bus arrivals", "公交到站时刻"},
                                              ledger::proto::PRODUCT_KIND_API,
                                              ledger::proto::PRODUCT_UNIT_MONTH,
                                              100,
                                              1,
                                              {"Arrival times at each stop, as a file and through an API.",
                                               "各站点的到站时刻，以文件和 API 方式提供。"}};

void plan_unsold_product(GeneratorYearPlan& year, const SampleProduct& sample, const Bilingual& asset_title,
                         const char* label) {
  const auto product = std::make_shared<GeneratedProduct>();
  year.at_day(kGeneratedLastDay - 60, [&year, &sample, asset_title, product] {
    product->sample = &sample;
    product->exchange = &year.member("exchange-a");
    product->item.applicant = &year.member("provider");
    product->item.terms = story_terms(*product, year.member("vendor-b"));
    list_story_product(year, *product, asset_title);
  });
  year.at_day(kGeneratedLastDay, [&year, product, label] {
    year.truth.labels[label] = {ledger::product_key(product->item.id)};
  });
}

}  // namespace

const SampleProduct kSubscriptionSample = {
    {"Bus boardings", "公交上车人次"},
    ledger::proto::PRODUCT_KIND_DATASET,
    ledger::proto::PRODUCT_UNIT_MONTH,
    60,
    1,
    {"Passengers on each route, as a folder that gains one CSV file every week.",
     "各线路的上车人次，以文件夹方式提供，每周新增一个 CSV 文件。"}};

void plan_deliverable_products(GeneratorYearPlan& year) {
  plan_unsold_product(year, kDeliverableSample, {"Bus stop sensor readings", "公交站台感应数据"},
                      "deliverable");
  plan_unsold_product(year, kSubscriptionSample, {"Bus door counters", "公交车门计数数据"}, "subscription");
}

}  // namespace circula::cli
