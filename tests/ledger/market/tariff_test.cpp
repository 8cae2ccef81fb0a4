#include "ledger/market/tariff.h"

#include <gtest/gtest.h>

#include "ledger/values/unit_price.h"
#include "tests/ledger/usage_records.h"

namespace circula::ledger::testing {
namespace {

TEST(Tariff, prices_each_unit_in_its_own_tier_and_rounds_once) {
  const proto::Tariff tariff = tariff_with({{3, 0}, {5, 200'000}, {9, 100'000}, {11, 0}, {20, 1'300'000}});
  std::int64_t micros = 0;
  for (std::uint64_t units = 1; units <= 25; ++units) {
    const auto tier =
        std::ranges::find_if(tariff.tiers(), [&](const auto& one) { return units <= one.up_to_units(); });
    if (tier != tariff.tiers().end()) micros += tier->price_micros();
    EXPECT_EQ(tariff_price(tariff, units), (micros + 500'000) / 1'000'000) << units;
    for (std::int64_t budget = 0; budget <= 14; ++budget)
      EXPECT_EQ(units <= units_within(tariff, budget), units <= 20 && micros <= budget * 1'000'000);
  }
}

TEST(Tariff, does_not_overflow) {
  EXPECT_EQ(tariff_price(tariff_with({{0, kAmountMax}}), kUnitsMax), kAmountMax);
  EXPECT_EQ(units_within(tariff_with({{0, 1}}), kAmountMax), kUnitsMax);
  EXPECT_EQ(units_within(tariff_with({{1, 1'000'000}, {0, 0}}), 1), kUnitsMax);
}

TEST(Tariff, is_checked_at_its_limits) {
  const auto code = [](const proto::Tariff& tariff) {
    const auto checked = check_tariff(tariff, "tariff");
    return checked ? Code::E_OK : checked.error().code;
  };
  EXPECT_EQ(code({}), Code::E_AMOUNT);
  EXPECT_EQ(code(tariff_with({{0, 0}})), Code::E_AMOUNT);
  EXPECT_EQ(code(tariff_with({{5, -1}, {0, 1}})), Code::E_AMOUNT);
  EXPECT_EQ(code(tariff_with({{0, kAmountMax + 1}})), Code::E_AMOUNT);
  EXPECT_EQ(code(tariff_with({{5, 1}, {5, 1}})), Code::E_FORMAT);
  EXPECT_EQ(code(tariff_with({{0, 1}, {0, 1}})), Code::E_FORMAT);
  EXPECT_EQ(code(tariff_with({{kUnitsMax + 1, 1}})), Code::E_FORMAT);
  proto::Tariff tariff = tariff_with({{1, 1}, {2, 1}, {3, 1}, {4, 1}, {5, 1}, {6, 1}, {7, 1}, {8, 1}});
  tariff.set_tolerance_ppm(100'000);
  EXPECT_EQ(code(tariff), Code::E_OK);
  tariff.set_tolerance_ppm(100'001);
  EXPECT_EQ(code(tariff), Code::E_RATE);
  tariff.add_tiers();
  EXPECT_EQ(code(tariff), Code::E_LIMIT);
}

TEST(Tariff, unit_prices_are_exact_as_text) {
  const std::pair<std::int64_t, std::string> cases[] = {{70'000, "0.0007 CNY"}, {0, "0.00 CNY"},
                                                        {1, "0.00000001 CNY"},  {30'000'000, "0.30 CNY"},
                                                        {1'500'000, "1.5 JPY"}, {2'000'000, "2 JPY"}};
  for (const auto& [micros, text] : cases) {
    const std::string currency = text.substr(text.size() - 3);
    EXPECT_EQ(unit_price_text(micros, currency), text);
    EXPECT_EQ(parse_unit_price(text, currency).value(), micros);
  }
  for (const char* text : {"", ".5", "-1", "0,5", "1e-4", "1.2.3", "0.000000001", "1 USD", "99999999999999"})
    EXPECT_FALSE(parse_unit_price(text, "CNY")) << text;
}

}  // namespace
}  // namespace circula::ledger::testing
