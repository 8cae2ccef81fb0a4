#include "demo/generator/generator_ring.h"

#include <memory>

#include "demo/generator/generator_trade.h"

namespace circula::cli {
namespace {

constexpr SampleProduct kRingSample = {{"Wholesale price index", "批发价格指数"},
                                       ledger::proto::PRODUCT_KIND_DATASET,
                                       ledger::proto::PRODUCT_UNIT_MONTH,
                                       25'000,
                                       1,
                                       {"A daily index of wholesale prices.", "批发价格的每日指数。"}};
constexpr Bilingual kRingAssets[] = {{"Steel price quotes", "钢材报价"},
                                     {"Timber price quotes", "木材报价"},
                                     {"Cement price quotes", "水泥报价"}};

void list_ring_product(GeneratorYearPlan& year, GeneratedProduct& product, std::size_t number) {
  product.sample = &kRingSample;
  product.exchange = &year.member("exchange-c");
  // A regional regulator covers one of them, and so two of the sales.
  product.item.applicant =
      &admit_bystander(year, *product.exchange, number, {"Trading", "商贸"}, number == 0 ? "11" : "");
  product.item.portfolio = kFirstTraderPortfolio;
  product.item.terms = story_terms(product, *product.exchange);
  auto& payees = *product.item.terms.mutable_steps(1)->mutable_split()->mutable_payees();
  payees.RemoveLast();
  payees[0].set_share_ppm(ledger::kWholePpm);
  list_story_product(year, product, kRingAssets[number]);
  year.truth.labels["ring_members"].push_back(product.item.applicant->oid);
}

}  // namespace

void plan_ring(GeneratorYearPlan& year) {
  constexpr std::size_t kMembers = std::size(kRingAssets);
  const auto products = std::make_shared<std::array<GeneratedProduct, kMembers>>();
  for (std::size_t at = 0; at < kMembers; ++at) {
    year.at_day(180, [&year, products, at] { list_ring_product(year, (*products)[at], at); });
    year.at_day(258 + 7 * static_cast<std::int64_t>(at), [&year, products, at] {
      sell_at_once(year, (*products)[(at + 1) % kMembers], *(*products)[at].item.applicant, 12);
    });
  }
}

}  // namespace circula::cli
