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

}  // namespace

void plan_deliverable_product(GeneratorYearPlan& year) {
  const auto product = std::make_shared<GeneratedProduct>();
  year.at_day(kGeneratedLastDay - 60, [&year, product] {
    product->sample = &kDeliverableSample;
    product->exchange = &year.member("exchange-a");
    product->item.applicant = &year.member("provider");
    product->item.terms = story_terms(*product, year.member("vendor-b"));
    list_story_product(year, *product, {"Bus stop sensor readings", "公交站台感应数据"});
  });
  year.at_day(kGeneratedLastDay, [&year, product] {
    year.truth.labels["deliverable"] = {ledger::product_key(product->item.id)};
  });
}

}  // namespace circula::cli
