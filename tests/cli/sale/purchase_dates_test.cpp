#include "cli/sale/purchase_dates.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/records/contract_defaults.h"
#include "cli/sale/party.h"
#include "client/text/end_text.h"
#include "ledger/revenue/revenue_agreement.h"
#include "ledger/trade/contract_terms.h"
#include "ledger/trade/hold.h"
#include "ledger/trade/paid_months.h"

namespace circula::cli {
namespace {

ledger::Seconds at_time(std::string_view text) { return *ledger::parse_time(text); }

// The last days of the licence and for delivery, if the order was placed on 2 March 2026.
std::string last_days(const std::string& through, const std::string& monthly,
                      std::string_view now = "2026-03-02T23:59:59+08:00") {
  const auto dates = contract_dates(record_arguments({{"through", through}, {"monthly", monthly}}),
                                    order_end(at_time("2026-03-02T09:00:00+08:00")), at_time(now));
  return dates ? last_valid_text(dates->licence_end) + " " + last_valid_text(dates->delivery_due)
               : dates.error().detail.text();
}

TEST(PurchaseDates, do_not_depend_on_the_day_of_the_run) {
  EXPECT_EQ(last_days("", ""), "2027-03-02 2026-04-01");
  EXPECT_EQ(last_days("", "", "2026-03-20T08:00:00+08:00"), "2027-03-02 2026-04-01");
}

TEST(PurchaseDates, a_short_licence_outlasts_its_delivery) {
  EXPECT_EQ(last_days("2026-03-03", ""), "2026-03-03 2026-03-02");
  EXPECT_EQ(last_days("2026-03-02", ""),
            "--through must be a day no earlier than 2026-03-03, not \"2026-03-02\"");
  EXPECT_THAT(last_days("soon", ""), ::testing::HasSubstr("not \"soon\""));
}

TEST(PurchaseDates, a_metered_licence_covers_its_months) {
  using ::testing::HasSubstr, ::testing::StartsWith;
  EXPECT_THAT(last_days("", "2026-03"), StartsWith("2026-03-31"));
  EXPECT_THAT(last_days("", "2026-03..2028-10"), StartsWith("2028-10-31"));
  EXPECT_THAT(last_days("", "2026-03..2028-11"), HasSubstr("at most 32 months"));
  EXPECT_THAT(last_days("2026-05-30", "2026-03..2026-05"), HasSubstr("no earlier than 2026-05-31"));
  EXPECT_THAT(last_days("", "2026-02..2026-05"), HasSubstr("2026-02, which has ended"));
  for (const char* typed : {"2026-05..2026-03", "2026-13", "3", "10@2026-03"})
    EXPECT_THAT(last_days("", typed), StartsWith("--monthly must have the form")) << typed;
}

TEST(PurchaseDates, a_hold_lasts_five_days_beyond_the_acceptance_period) {
  const auto last_day = [](std::string_view due, std::string_view now) {
    return last_valid_text(hold_end(at_time(due), 7, at_time(now)));
  };
  EXPECT_EQ(last_day("2026-04-02", "2026-03-02"), "2026-04-13");
  EXPECT_EQ(last_day("2026-03-31T23:59:59+08:00", "2026-03-02"), "2026-04-12");
  EXPECT_EQ(last_day("2026-04-02", "2026-06-01"), "2026-06-13");  // overdue
}

TEST(ContractDefaults, GiveTheWebUiTheLimitsOfTheLedger) {
  EXPECT_EQ(contract_default<int>("/ledger/hold_margin_days"), ledger::kHoldSlackDays);
  EXPECT_EQ(contract_default<int>("/ledger/paid_months_licence_days"), ledger::kPaidMonthsLicenceDays);
  EXPECT_EQ(contract_default<int>("/ledger/milestones_max"), ledger::kMilestonesMax);
  EXPECT_EQ(contract_default("/ledger/payees_max"), ledger::kAgreementSplitPayeesMax);
}

}  // namespace
}  // namespace circula::cli
