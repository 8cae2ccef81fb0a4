#include "demo/generator/generator_metering.h"

#include <memory>

#include "demo/generator/generator_trade.h"
#include "ledger/metering/usage.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

constexpr SampleProduct kMeteredSample = {
    {"Container tracking API", "集装箱动态查询"},
    proto::PRODUCT_KIND_API,
    proto::PRODUCT_UNIT_CALL,
    0,
    1,
    {"Where a container is in the port, and whether it has been cleared.", "集装箱在港位置及放行状态。"}};

// The merchant operates the yard scanners, and receives 30% of the revenue.
class MeteringStory {
 public:
  explicit MeteringStory(GeneratorYearPlan& year) : year_(year) {}

  void list() {
    product_.sample = &kMeteredSample;
    product_.exchange = &year_.member("exchange-a");
    product_.item.applicant = &seller_;
    product_.item.portfolio = kProviderPortfolio;
    product_.item.terms = story_terms(product_, year_.member("merchant"));
    for (const auto& [up_to_units, price_micros] :
         {std::pair(50'000U, 0), {1'000'000U, 70'000}, {5'000'000U, 50'000}}) {
      proto::TariffTier& tier = *product_.tariff.add_tiers();
      tier.set_up_to_units(up_to_units);
      tier.set_price_micros(price_micros);
    }
    product_.tariff.set_tolerance_ppm(10'000);
    list_story_product(year_, product_, {"Yard scanner readings", "堆场扫描数据"});
  }

  void sign() {
    trade_ = sign_at_once(year_, product_, buyer_, {kBudgetMinor, kBudgetMinor, kBudgetMinor});
    year_.truth.labels["metered"] = {ledger::contract_key(trade_.contract)};
  }

  void start(std::uint32_t month) {
    fund_at_once(year_, trade_, month - 1);
    count(seller_, month, 0, false);
  }

  void count(const GeneratedOrganisation& side, std::uint32_t month, std::uint64_t units, bool is_final) {
    proto::Usage body;
    proto::UsageCount& counted = *body.mutable_count();
    counted.set_contract(bytes_of(trade_.contract));
    counted.set_milestone(month);
    counted.set_units(units);
    counted.set_final(is_final);
    if (is_final) *counted.mutable_log() = generated_digest(side.oid + std::to_string(month));
    year_.diary.write(ledger::kRecordUsage, body, {&side.cdo()});
  }

  // REQUIRES: the month was accepted exactly one day ago.
  void settle(std::uint32_t month, std::int64_t bill_minor) {
    trade_.milestones[month - 1] = bill_minor;
    write_settlement(year_, trade_, month - 1, year_.diary.now_s() - ledger::kSecondsPerDay);
    year_.truth.accounts[{buyer_.oid, product_.exchange->oid}] += kBudgetMinor - bill_minor;
  }

 private:
  static constexpr std::int64_t kBudgetMinor = 150'000;

  GeneratorYearPlan& year_;
  const GeneratedOrganisation& seller_ = year_.member("provider");
  const GeneratedOrganisation& buyer_ = year_.member("buyer");
  GeneratedProduct product_;
  GeneratedTrade trade_;
};

}  // namespace

void plan_metering(GeneratorYearPlan& year) {
  constexpr std::int64_t kMay = 283, kJune = 314, kJuly = 344;
  const auto story = std::make_shared<MeteringStory>(year);
  const auto plan_count = [&](std::int64_t day, const char* side, std::uint32_t month, std::uint64_t units,
                              bool is_final) {
    year.at_day(day, [=, &year] { story->count(year.member(side), month, units, is_final); });
  };
  year.at_day(kMay - 63, [story] { story->list(); });
  year.at_day(kMay, [story] { story->sign(); });
  year.at_day(kMay, [story] { story->start(1); });
  plan_count(kJune, "provider", 1, 1'000'000, true);
  year.at_day(kJune + 8, [story] { story->settle(1, 66'500); });

  year.at_day(kJune, [story] { story->start(2); });
  plan_count(kJuly, "provider", 2, 2'000'000, true);
  plan_count(kJuly + 2, "buyer", 2, 1'985'000, true);
  year.at_day(kJuly + 3, [story] { story->settle(2, 115'750); });

  year.at_day(kJuly, [story] { story->start(3); });
  plan_count(kGeneratedLastDay - 1, "provider", 3, 2'210'400, false);
  plan_count(kGeneratedLastDay - 1, "buyer", 3, 2'208'900, false);
}

}  // namespace circula::cli
