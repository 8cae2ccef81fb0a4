#include "cli/shell/amount.h"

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

TEST(Amount, isRefusedWhenItCanBeReadInTwoWays) {
  const std::pair<const char*, const char*> refused[] = {
      {"1.234", "CNY"},    {"1,5", "CNY"},
      {"1.5", "CNY"},      {"12,34.00", "CNY"},
      {"", "CNY"},         {"-5.00", "CNY"},
      {"0.00", "CNY"},     {"5 USD", "CNY"},
      {"5.", "CNY"},       {".50", "CNY"},
      {"1.000.00", "CNY"}, {"1e6", "CNY"},
      {"1.00", "JPY"},     {"92233720368547758.08", "CNY"},
      {",123.00", "CNY"},
  };
  for (const auto& [text, currency] : refused) {
    const auto amount = parse_amount(text, currency);
    ASSERT_FALSE(amount) << text;
    EXPECT_EQ(amount.error().code, ledger::Code::E_USAGE);
    EXPECT_NE(amount.error().detail.find(
                  amount_text(currency == std::string_view("JPY") ? 1'250'000 : 125'000'000, currency)),
              std::string::npos)
        << amount.error().detail;
  }
  const auto either = parse_amount("1,234", "CNY");
  ASSERT_FALSE(either);
  EXPECT_TRUE(either.error().detail.ends_with("write it as 1234.00 or 1,234.00 CNY"))
      << either.error().detail;
}

}  // namespace
}  // namespace circula::cli
