#include "readers/logs/log_gaps.h"

#include <fmt/core.h>
#include <gmock/gmock.h>
#include <random>
#include <set>

#include "ledger/values/official_calendar.h"
#include "tests/readers/log_samples.h"

namespace circula::cli {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using Schedule = std::function<bool(int day, int minute)>;

ledger::Seconds in_march(int day, int minute = 0) {
  return kFirstOfMarch + (day - 1) * ledger::kSecondsPerDay + minute * ledger::Seconds{60};
}

bool all_day(int, int minute) { return minute % 10 == 0; }
bool once_a_day(int, int minute) { return minute == 600; }
// 1 March 2026 is a Sunday.
bool office_hours(int day, int minute) {
  return day % 7 > 1 && minute >= 540 && minute < 1080 && minute % 10 == 0;
}

LogTimes log_of_days(const std::string& path, int first, int last, const Schedule& has_request) {
  LogTimes log{path};
  for (int day = first; day <= last; ++day) {
    for (int minute = 0; minute < 1440; ++minute) {
      if (has_request(day, minute)) log.add(in_march(day, minute), kMarch);
    }
  }
  return log;
}

std::vector<LogTimes> dated_logs(const Schedule& schedule, const std::set<int>& omitted = {},
                                 const std::string& name = "access.log") {
  std::vector<LogTimes> logs;
  for (int day = 1; day <= 31; ++day) {
    if (!omitted.contains(day))
      logs.push_back(log_of_days(fmt::format("{}-202603{:02}.gz", name, day), day, day, schedule));
  }
  return logs;
}

std::vector<UserMessage> gaps_in(const std::vector<LogTimes>& logs) { return find_log_gaps(logs, kMarch); }

TEST(LogGaps, complete_logs_have_none) {
  for (const Schedule schedule : {all_day, once_a_day, office_hours}) {
    EXPECT_THAT(gaps_in(dated_logs(schedule)), IsEmpty());
    EXPECT_THAT(gaps_in({log_of_days("a", 1, 31, schedule)}), IsEmpty());
  }
  EXPECT_THAT(gaps_in({LogTimes{"empty"}}), IsEmpty());
  EXPECT_THAT(gaps_in({log_of_days("a", 14, 16, once_a_day)}), IsEmpty());
}

TEST(LogGaps, a_late_start_or_an_early_end_is_one) {
  for (const Schedule schedule : {all_day, once_a_day, office_hours}) {
    EXPECT_THAT(gaps_in({log_of_days("a", 18, 31, schedule)}),
                ElementsAre(HasSubstr("from 2026-03-01T00:00:00+08:00 to 2026-03-18")));
    EXPECT_THAT(gaps_in({log_of_days("a", 1, 24, schedule)}), ElementsAre(HasSubstr("to 2026-04-01")));
  }
  const auto until_evening = [](int day, int minute) {
    return all_day(day, minute) && (day < 31 || minute < 1320);
  };
  EXPECT_THAT(gaps_in({log_of_days("a", 1, 31, until_evening)}),
              ElementsAre(HasSubstr("from 2026-03-31T21:51")));
  EXPECT_THAT(gaps_in({log_of_days("a", 15, 15, all_day)}), ::testing::SizeIs(2));
}

TEST(LogGaps, a_late_start_can_be_explained) {
  std::vector logs{log_of_days("access.log", 18, 31, all_day)};
  EXPECT_THAT(find_log_gaps(logs, {in_march(18), kMarch.to}), IsEmpty());
  logs.push_back(log_of_days("access.log.1", -3, -3, all_day));
  EXPECT_THAT(gaps_in(logs), IsEmpty());
}

TEST(LogGaps, a_missing_day_is_one) {
  EXPECT_THAT(gaps_in(dated_logs(all_day, {10, 17})),
              ElementsAre(HasSubstr("to 2026-03-11"), HasSubstr("to 2026-03-18")));
  EXPECT_THAT(gaps_in(dated_logs(office_hours, {11})), ElementsAre(HasSubstr("to 2026-03-12T09:00")));
  EXPECT_THAT(gaps_in(dated_logs(once_a_day, {11})), ElementsAre(HasSubstr("to 2026-03-12T10:00")));
  const auto concatenated = [](int day, int minute) { return day != 11 && all_day(day, minute); };
  EXPECT_THAT(gaps_in({log_of_days("-", 1, 31, concatenated)}), ElementsAre(HasSubstr("to 2026-03-12")));
  const auto maintenance = [](int day, int minute) {
    return all_day(day, minute) && (day != 11 || minute > 360);
  };
  EXPECT_THAT(gaps_in({log_of_days("a", 1, 31, maintenance)}), IsEmpty());
}

TEST(LogGaps, a_missing_rotation_is_one_however_quiet_the_api) {
  std::vector logs{
      log_of_days("access.log", 21, 31, once_a_day), log_of_days("access.log.2.gz", 1, 19, once_a_day),
      log_of_days("access.log.9.gz", -9, -9, once_a_day), log_of_days("access.log.3.gz", 0, 0, once_a_day)};
  EXPECT_THAT(gaps_in(logs), ElementsAre(HasSubstr("access.log.1 is missing, between 2026-03-19T10:00")));
  logs.push_back({"access.log.1"});
  EXPECT_THAT(gaps_in(logs), IsEmpty());
}

TEST(LogGaps, one_gateway_does_not_hide_those_of_another) {
  const auto with_second = [](std::vector<LogTimes> logs) {
    std::ranges::move(dated_logs(all_day, {}, "one/access.log"), std::back_inserter(logs));
    return gaps_in(logs);
  };
  EXPECT_THAT(with_second(dated_logs(office_hours, {}, "two/access.log")), IsEmpty());
  EXPECT_THAT(with_second({log_of_days("container.log", 9, 12, all_day)}), IsEmpty());
  EXPECT_THAT(with_second(dated_logs(all_day, {1, 2, 3}, "two/access.log")),
              ElementsAre(HasSubstr("two/access.log")));
}

// The gaps of a month with requests from 09:00 to 18:00 on the open days, in one file or in one for each day.
std::vector<UserMessage> gaps_of_month(const std::string& name, bool is_rotated,
                                       const std::function<bool(ledger::DayNumber)>& is_open,
                                       const ledger::WorkCalendar& chain = {}) {
  const ledger::Period month = ledger::parse_period(name).value();
  std::vector<LogTimes> logs{{"access.log"}};
  for (auto day = ledger::day_of(month.from); day < ledger::day_of(month.to); ++day) {
    if (!is_open(day)) continue;
    if (is_rotated) logs.push_back({"access.log-" + ledger::format_date(day)});
    for (ledger::Seconds minute = 540; minute < 1080; minute += 10)
      logs.back().add(ledger::start_of_day(day) + 60 * minute, month);
  }
  return find_log_gaps(logs, month, chain);
}

TEST(LogGaps, holidays_that_the_chain_has_decided_explain_a_closure) {
  const ledger::DayNumber first = ledger::parse_date("2040-10-01").value();
  const ledger::WorkCalendar chain(std::array{first, first + 1, first + 2, first + 3, first + 4}, {});
  const auto is_open = [&](ledger::DayNumber day) { return chain.is_working_day(day); };
  EXPECT_THAT(gaps_of_month("2040-10", false, is_open, chain), IsEmpty());
  EXPECT_FALSE(gaps_of_month("2040-10", false, is_open).empty());
}

bool is_ordinary_workday(ledger::DayNumber day) {
  return ledger::WorkCalendar().is_working_day(day) &&
         !ledger::official_year(ledger::civil_date(day).year)->holidays.contains(day);
}

bool is_official_workday(ledger::DayNumber day) {
  return is_ordinary_workday(day) ||
         ledger::official_year(ledger::civil_date(day).year)->workdays.contains(day);
}

TEST(LogGaps, an_office_has_none_in_any_month_of_the_official_calendar) {
  for (int year = ledger::kFirstOfficialYear; year <= ledger::kLastOfficialYear; ++year) {
    for (int month = 1; month <= 12; ++month) {
      const std::string name = fmt::format("{}-{:02}", year, month);
      for (const bool is_rotated : {false, true}) {
        EXPECT_THAT(gaps_of_month(name, is_rotated, is_official_workday), IsEmpty()) << name;
        EXPECT_THAT(gaps_of_month(name, is_rotated, is_ordinary_workday), IsEmpty()) << name;
      }
    }
  }
}

TEST(LogGaps, a_holiday_does_not_hide_missing_files) {
  const auto without = [](unsigned first, unsigned last, bool is_office = true) {
    return [=](ledger::DayNumber day) {
      const unsigned date = ledger::civil_date(day).day;
      return (date < first || date > last) && (!is_office || is_official_workday(day));
    };
  };
  EXPECT_THAT(gaps_of_month("2026-10", true, without(8, 9)), ElementsAre(HasSubstr("to 2026-10-10")));
  EXPECT_THAT(gaps_of_month("2026-10", true, without(21, 21)), ElementsAre(HasSubstr("to 2026-10-22")));
  EXPECT_THAT(gaps_of_month("2026-10", true, without(1, 7, false)), ElementsAre(HasSubstr("to 2026-10-08")));
  EXPECT_THAT(gaps_of_month("2026-02", true, without(13, 24)), ElementsAre(HasSubstr("to 2026-02-25")));
  EXPECT_THAT(gaps_of_month("2026-02", false, without(13, 24)), IsEmpty());
}

TEST(LogGaps, a_single_burst_in_a_live_log_has_none) {
  EXPECT_THAT(gaps_in({log_of_days("2026/access.log", 11, 11, office_hours)}), IsEmpty());
  EXPECT_THAT(gaps_in({log_of_days("access.log.20", 11, 11, office_hours)}), ::testing::SizeIs(2));
  EXPECT_THAT(gaps_in({log_of_days("access.log", 31, 31, office_hours)}), ::testing::Not(IsEmpty()));
}

TEST(LogGaps, random_traffic_rarely_looks_like_one) {
  std::mt19937 random(1);
  for (const int requests : {3, 10, 30, 300}) {
    int alarms = 0;
    for (int month = 0; month < 100; ++month) {
      std::vector<LogTimes> logs;
      for (int day = 1; day <= 31; ++day) logs.push_back({fmt::format("access.log-202603{:02}", day)});
      for (int request = 0; request < requests; ++request) {
        const auto day = random() % 31, minute = random() % 1440;
        logs[day].add(in_march(static_cast<int>(day) + 1, static_cast<int>(minute)), kMarch);
      }
      alarms += gaps_in(logs).empty() ? 0 : 1;
    }
    EXPECT_LE(alarms, 5) << requests;
  }
}

}  // namespace
}  // namespace circula::cli
