#include "ledger/values/official_calendar.h"

#include <gtest/gtest.h>

#include "tests/crypto/vectors.h"

namespace circula::ledger {
namespace {

// Compares with the files of github.com/NateScarlet/holiday-cn, which also list the weekends within each holiday.
TEST(OfficialCalendar, matches_the_published_notices) {
  constexpr std::int32_t kLastYearWithFile = 2026;
  for (std::int32_t year = kFirstOfficialYear; year <= kLastYearWithFile; ++year) {
    const std::string file = "../data/holiday-cn/" + std::to_string(year) + ".json";
    CIRCULA_NEEDS_VECTORS(file);
    const boost::json::value notice = crypto::vectors::read_json(file);
    CalendarExceptions expected;
    for (const boost::json::value& row : notice.at("days").as_array()) {
      const DayNumber day = parse_date(crypto::vectors::text(row.at("date"))).value();
      const bool is_off = row.at("isOffDay").as_bool();
      if (is_off == WorkCalendar().is_working_day(day))
        (is_off ? expected.holidays : expected.workdays).insert(day);
    }
    EXPECT_EQ(official_year(year), expected) << year;
  }
}

// The periods of the notice 国办发明电〔2026〕10号.
TEST(OfficialCalendar, matches_the_notice_for_2027) {
  const auto on = [](const std::string& date) { return parse_date("2027-" + date).value(); };
  CalendarExceptions expected{{}, {on("01-31"), on("02-14"), on("05-08"), on("09-26"), on("10-09")}};
  for (const auto& [first, last] : {std::pair("01-01", "01-03"),
                                    {"02-05", "02-13"},
                                    {"04-03", "04-05"},
                                    {"05-01", "05-05"},
                                    {"06-09", "06-09"},
                                    {"09-15", "09-15"},
                                    {"10-01", "10-07"}}) {
    for (DayNumber day = on(first); day <= on(last); ++day) {
      if (WorkCalendar().is_working_day(day)) expected.holidays.insert(day);
    }
  }
  EXPECT_EQ(official_year(2027), expected);
}

TEST(OfficialCalendar, does_not_guess_other_years) {
  EXPECT_FALSE(official_year(kFirstOfficialYear - 1));
  EXPECT_FALSE(official_year(kLastOfficialYear + 1));
}

}  // namespace
}  // namespace circula::ledger
