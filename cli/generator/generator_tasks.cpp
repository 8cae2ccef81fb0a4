#include "cli/generator/generator_tasks.h"

#include <algorithm>
#include <cassert>

#include "cli/generator/generator_trade.h"

namespace circula::cli {
namespace {

struct OpenDeal {
  std::int64_t days_before_end;  // long enough to reach the step, and too short to miss its deadline
  std::size_t portfolio;
  std::size_t product;
  std::int64_t quantity;
  OpenStep step;
};
constexpr OpenDeal kOpenDeals[] = {
    {15, kVendorPortfolio, 1, 12, OpenStep::kSettlement},
    {10, kProviderPortfolio, 0, 6, OpenStep::kAcceptance},
    {5, kVendorPortfolio, 0, 3, OpenStep::kDelivery},
    {0, kProviderPortfolio, 1, 12, OpenStep::kOrder},
};

void begin_open_deal(GeneratorYearPlan& year, const OpenDeal& deal) {
  const auto product = std::ranges::find_if(year.products, [&](const GeneratedProduct& one) {
    return one.item.portfolio == deal.portfolio &&
           one.sample == &sector_of(deal.portfolio).products[deal.product];
  });
  assert(product != year.products.end() && "every product of the vocabulary is listed");
  (void)trade(year, *product, *find_named(year.world, "buyer"),
              {deal.quantity * product->regular_price_minor()}, deal.step);
}

void begin_open_payout(GeneratorYearPlan& year) {
  constexpr std::int64_t kPayoutMinor = 5'000'000;
  const GeneratedAsset& core = asset_of(year, kVendorPortfolio, AssetRole::kCore);
  const std::int64_t available_minor = year.truth.accounts[{core.applicant->oid, core.home->oid}];
  if (available_minor > 0)
    (void)order_payout(year, *core.applicant, *core.home, std::min(available_minor, kPayoutMinor));
}

}  // namespace

void plan_tasks(GeneratorYearPlan& year, std::int64_t last_day) {
  for (const OpenDeal& deal : kOpenDeals)
    year.at_day(last_day - deal.days_before_end, [&year, &deal] { begin_open_deal(year, deal); });
  year.at_day(last_day, [&year] { begin_open_payout(year); });
}

}  // namespace circula::cli
