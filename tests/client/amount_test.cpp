#include "client/text/amount.h"

#include <gtest/gtest.h>

namespace circula::cli {
namespace {

TEST(Amount, isReadInGroupsOfThreeWithItsCurrency) {
  EXPECT_EQ(amount_text(900'000'000, "CNY"), "9,000,000.00 CNY");
  EXPECT_EQ(amount_text(99'999, "CNY"), "999.99 CNY");
  EXPECT_EQ(amount_text(-100'000, "CNY"), "-1,000.00 CNY");
  EXPECT_EQ(amount_text(-99'900, "CNY"), "-999.00 CNY");
  EXPECT_EQ(amount_text(0, "CNY"), "0.00 CNY");
  EXPECT_EQ(amount_text(1'234'567, "JPY"), "1,234,567 JPY");
  EXPECT_EQ(amount_text(1'234'567, "BHD"), "1,234.567 BHD");
  EXPECT_EQ(amount_text(INT64_MIN, "JPY"), "-9,223,372,036,854,775,808 JPY");
}

TEST(Amount, countsExactlyAsItIsTyped) {
  const std::tuple<const char*, const char*, std::int64_t> typed[] = {
      {"9000000", "CNY", 900'000'000},
      {"9000000.00", "CNY", 900'000'000},
      {"9,000,000.00", "CNY", 900'000'000},
      {"9,000,000.00 CNY", "CNY", 900'000'000},
      {"6,000", "CNY", 600'000},
      {"1.5", "CNY", 150},
      {"6000", "JPY", 6000},
      {"6000", "BHD", 6'000'000},
      {"0.01", "CNY", 1},
      {"007.50", "CNY", 750},
      {"1,234", "JPY", 1234},
      {"1.234", "BHD", 1234},
  };
  for (const auto& [text, currency, minor] : typed) {
    const auto amount = parse_amount(text, currency);
    ASSERT_TRUE(amount) << text << ": " << amount.error().detail;
    EXPECT_EQ(*amount, minor) << text;
  }
}

TEST(Amount, isRefusedWithAnExampleWhenItIsMalformed) {
  const std::pair<const char*, const char*> refused[] = {
      {"1.234", "CNY"}, {"1,5", "CNY"},   {"0,500", "CNY"},   {"12,34.00", "CNY"}, {"", "CNY"},
      {"-5.00", "CNY"}, {"5 USD", "CNY"}, {"5.", "CNY"},      {".50", "CNY"},      {"1.000.00", "CNY"},
      {"1e6", "CNY"},   {"1.00", "JPY"},  {",123.00", "CNY"}, {"1,234", "BHD"},    {"6万", "CNY"},
  };
  for (const auto& [text, currency] : refused) {
    const auto amount = parse_amount(text, currency);
    ASSERT_FALSE(amount) << text;
    EXPECT_EQ(amount.error().code, ledger::Code::E_USAGE);
    EXPECT_TRUE(
        amount.error().detail.text().ends_with(amount_text(*parse_amount("12500", currency), currency)))
        << amount.error().detail;
  }
  EXPECT_TRUE(parse_amount("6 000", "CNY")
                  .error()
                  .detail.text()
                  .starts_with(R"(invalid amount "6 000": not a number)"));
}

TEST(Amount, mustBeInRangeAndInAKnownCurrency) {
  EXPECT_EQ(parse_amount("0.00", "CNY").error().detail.text(),
            R"(invalid amount "0.00": it must be greater than 0)");
  EXPECT_EQ(parse_amount("0", "CNY", true).value(), 0);
  EXPECT_TRUE(parse_amount("92233720368547758.08", "CNY").error().detail.text().ends_with("too large"));
  EXPECT_EQ(parse_amount("6000", "RMB").error().code, ledger::Code::E_CURRENCY);
  EXPECT_EQ(parse_amount("6000.5", "XTS", false, 2).value(), 600'050);
}

}  // namespace
}  // namespace circula::cli
