#include "cli/metering/log_gaps.h"

#include <fmt/core.h>
#include <gmock/gmock.h>
#include <random>
#include <set>

#include "tests/cli/metering/log_samples.h"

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
