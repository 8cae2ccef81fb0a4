#include "ledger/values/official_calendar.h"

#include <gtest/gtest.h>

#include "tests/crypto/vectors.h"

namespace circula::ledger {
namespace {

// Compares with the files of github.com/NateScarlet/holiday-cn, which also list the weekends within each holiday.
TEST(OfficialCalendar, matches_the_published_notices) {
  for (std::int32_t year = kFirstOfficialYear; year <= kLastOfficialYear; ++year) {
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

TEST(OfficialCalendar, does_not_guess_other_years) {
  EXPECT_FALSE(official_year(kFirstOfficialYear - 1));
  EXPECT_FALSE(official_year(kLastOfficialYear + 1));
}

}  // namespace
}  // namespace circula::ledger
