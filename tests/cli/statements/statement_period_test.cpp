#include "cli/statements/statement_period.h"

#include <gtest/gtest.h>

#include <map>

#include "cli/display/statement_sheet.h"

namespace circula::cli::testing {
namespace {

// What the options ask for on 2023-05-17 at noon: the period's name, or the error.
std::string asked(const std::map<std::string, std::string>& options) {
  Arguments arguments;
  for (const auto& [name, value] : options) arguments.set(name, {value});
  const auto now = [] { return *ledger::parse_time("2023-05-17T12:00:00+08:00"); };
  const auto period = statement_period(arguments, [&now] { return Result<ledger::Seconds>(now()); });
  return period ? period_name(*period)
                : std::string(ledger::name(period.error().code)) + ": " + period.error().detail.text();
}

TEST(StatementPeriod, is_what_people_call_it) {
  EXPECT_EQ(asked({}), "all time");
  EXPECT_EQ(asked({{"month", "2023-05"}}), "2023-05");
  EXPECT_EQ(asked({{"month", "last"}}), "2023-04");
  EXPECT_EQ(asked({{"month", "Last Month"}}), "2023-04");
  EXPECT_EQ(asked({{"month", "this"}}), "2023-05");
  EXPECT_EQ(asked({{"month", "2023-05-02"}}), "2023-05-02") << "the option took days and years before";
  EXPECT_EQ(asked({{"month", "2023"}}), "2023");
  EXPECT_EQ(asked({{"quarter", "2023-Q4"}}), "2023-Q4");
  EXPECT_EQ(asked({{"quarter", "last"}}), "2023-Q1");
  EXPECT_EQ(asked({{"quarter", "this"}}), "2023-Q2");
  EXPECT_EQ(asked({{"year", "last"}}), "2022");
}

TEST(StatementPeriod, has_the_last_day_that_was_named) {
  EXPECT_EQ(asked({{"from", "2023-05-01"}, {"to", "2023-05-31"}}), "2023-05");
  EXPECT_EQ(asked({{"from", "2023-05-03"}, {"to", "2023-05-03"}}), "2023-05-03");
  EXPECT_EQ(asked({{"from", "2023-04"}, {"to", "2023-06"}}), "2023-Q2");
  EXPECT_EQ(asked({{"from", "2023-05-16"}}), "2023-05-16 to 2023-05-17") << "up to today";
  EXPECT_EQ(asked({{"from", "2023-05-01T08:00:00+08:00"}, {"to", "2023-05-01T09:00:00+08:00"}}),
            "2023-05-01T08:00:00+08:00 until 2023-05-01T09:00:00+08:00");
}

TEST(StatementPeriod, that_cannot_be_is_refused) {
  for (const auto& options :
       std::vector<std::map<std::string, std::string>>{{{"month", "May"}},
                                                       {{"quarter", "2023-Q5"}},
                                                       {{"quarter", "2023-05"}},
                                                       {{"year", "2023-05"}},
                                                       {{"to", "2023-05-31"}},
                                                       {{"from", "2023-05-02"}, {"to", "2023-05-01"}},
                                                       {{"month", "1950-01"}},
                                                       {{"month", "2023-05"}, {"year", "2023"}},
                                                       {{"month", "2023-05"}, {"to", "2023-06"}}}) {
    EXPECT_TRUE(asked(options).starts_with("E_USAGE: ")) << asked(options);
  }
}

}  // namespace
}  // namespace circula::cli::testing
