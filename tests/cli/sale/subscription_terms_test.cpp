#include "cli/sale/subscription_terms.h"

#include <fmt/core.h>
#include <gtest/gtest.h>

#include "cli/sale/party.h"
#include "cli/sale/purchase_dates.h"

namespace circula::cli {
namespace {

Result<ledger::SubscriptionMonths> typed_months(const std::string& months, const std::string& period = "",
                                                const std::string& snapshot = "") {
  return subscription_months(
      record_arguments({{"months", months}, {"period-months", period}, {"snapshot-months", snapshot}}));
}

std::string schedule_of(const ledger::SubscriptionMonths& months, std::int64_t total_minor) {
  const ledger::Seconds ordered = ledger::parse_time("2027-12-30T15:00:00+08:00").value();
  std::string text;
  for (const ledger::SubscriptionPeriod& period :
       ordered_periods(months, total_minor, ordered, order_end(ordered), ordered + 9 * 86'400))
    text += fmt::format("{}@{}+{} ", period.amount_minor, ledger::day_key(period.end),
                        (period.due - period.end) / 86'400);
  return text;
}

TEST(SubscriptionTerms, count_calendar_months_from_the_order) {
  EXPECT_EQ(schedule_of(typed_months("4").value(), 1003),
            "250@2028-01-31+10 250@2028-02-29+10 250@2028-03-31+10 ");
  EXPECT_EQ(schedule_of(typed_months("8", "3").value(), 800), "300@2028-03-31+10 200@2028-05-31+10 ");
  EXPECT_EQ(schedule_of(typed_months("6", "1", "5").value(), 600), "100@2028-01-31+10 ");
  EXPECT_EQ(schedule_of(typed_months("1").value(), 100), "");
}

TEST(SubscriptionTerms, never_start_before_an_order_that_is_open_for_a_few_days) {
  const ledger::Seconds ordered = ledger::parse_time("2027-03-10T15:00:00+08:00").value();
  const auto periods =
      ordered_periods(typed_months("2").value(), 200, ordered, ordered + 5 * 86'400, ordered + 86'400);
  ASSERT_EQ(periods.size(), 1U);
  EXPECT_EQ(ledger::day_key(periods.front().end), "2027-04-11");
}

TEST(SubscriptionTerms, never_sell_a_snapshot_for_less_than_a_period) {
  EXPECT_FALSE(typed_months("12", "3", "2"));
  EXPECT_FALSE(typed_months("2", "3"));
  EXPECT_FALSE(typed_months("12", "0"));
  EXPECT_FALSE(typed_months("0"));
}

TEST(SubscriptionTerms, fit_into_32_milestones) {
  EXPECT_TRUE(typed_months("32"));
  EXPECT_FALSE(typed_months("33"));
  EXPECT_TRUE(typed_months("96", "3"));
  EXPECT_FALSE(typed_months("97", "3"));
}

}  // namespace
}  // namespace circula::cli
