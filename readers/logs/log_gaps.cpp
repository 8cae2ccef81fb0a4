#include "readers/logs/log_gaps.h"

#include <fmt/core.h>
#include <re2/re2.h>
#include <algorithm>
#include <cmath>

#include "ledger/values/official_calendar.h"

namespace circula::cli {
namespace {

constexpr ledger::Seconds kLogMinute = 60;

ledger::Seconds log_period_length(ledger::Period period) { return period.to - period.from; }

bool lies_within_any(ledger::Period inner, std::span<const ledger::Period> periods) {
  return std::ranges::any_of(
      periods, [&](ledger::Period outer) { return outer.from <= inner.from && inner.to <= outer.to; });
}

bool is_public_holiday(ledger::DayNumber day, const ledger::WorkCalendar& chain) {
  const auto year = ledger::official_year(ledger::civil_date(day).year);
  return !chain.is_working_day(day) || (year && year->holidays.contains(day));
}

// The whole days of a period, from Monday to Friday. Make-up working days are left out: not every office observes them.
struct LogWeekdays {
  unsigned holidays = 0, working = 0;

  LogWeekdays(ledger::Period period, const ledger::WorkCalendar& chain) {
    for (auto day = ledger::day_of(period.from - 1) + 1; day < ledger::day_of(period.to); ++day) {
      if (ledger::WorkCalendar().is_working_day(day)) ++(is_public_holiday(day, chain) ? holidays : working);
    }
  }
};

// A live log that still holds the requests of an earlier day has not been rotated since.
bool is_single_burst(std::span<const LogTimes> logs, ledger::Period period) {
  static const RE2 kNumbered(R"(\d[^/]*$)", RE2::Latin1);
  if (logs.size() != 1) return false;
  const LogTimes& log = logs.front();
  return !RE2::PartialMatch(log.path, kNumbered) && log.last - log.first < ledger::kSecondsPerDay / 2 &&
         log.first > period.from + 15 * kLogMinute && log.last < period.to - ledger::kSecondsPerDay;
}

// The files that rotation made of one log. Their paths differ only in a number, a date or the compression.
struct LogSeries {
  std::vector<const LogTimes*> files;                  // with requests
  std::multimap<unsigned, const LogTimes*> by_number;  // 0 for the live file
  std::string live_path;
  ledger::Period span = {ledger::kTimeMax, ledger::kTimeMin};
};

std::map<std::string, LogSeries> rotation_series(std::span<const LogTimes> logs) {
  static const RE2 kRotated(R"((?s)(.*?)(?:\.(\d{1,3}))?(?:\.(?:gz|bz2|xz|zst))?)", RE2::Latin1);
  static const RE2 kDate(R"(20\d\d-?\d\d-?\d\d[-_T.\d]*|[-_.])", RE2::Latin1);
  std::map<std::string, LogSeries> all;
  for (const LogTimes& log : logs) {
    std::string path, number;
    RE2::FullMatch(log.path, kRotated, &path, &number);
    std::string name = path;
    RE2::GlobalReplace(&name, kDate, "");
    LogSeries& series = all[name];
    series.live_path = path;
    series.by_number.emplace(number.empty() ? 0 : std::stoi(number), &log);
    if (log.requests == 0) continue;
    series.files.push_back(&log);
    series.span = {std::min(series.span.from, log.first), std::max(series.span.to, log.last)};
  }
  return all;
}

struct LogEvidence {
  std::vector<ledger::Period> continuous;  // within a file, or between consecutive rotations
  std::vector<ledger::Period> missing;     // the periods of missing rotations
  std::vector<UserMessage> messages;
};

LogEvidence rotation_evidence(const LogSeries& series, ledger::Period period) {
  LogEvidence evidence;
  std::optional<unsigned> previous, missing;
  std::optional<ledger::Seconds> newer_start;
  for (const auto& [number, log] : series.by_number) {
    if (previous && number > *previous + 1 && !missing) missing = *previous + 1;
    const bool is_next = previous && number != *previous;
    previous = number;
    if (log->requests == 0) continue;
    evidence.continuous.push_back({log->first, log->last});
    const ledger::Period between{log->last, newer_start.value_or(period.to)};
    if (missing && std::max(between.from, period.from) < std::min(between.to, period.to)) {
      evidence.missing.push_back(between);
      evidence.messages.push_back(
          UserMessage("{} is missing, between {} and {}", fmt::format("{}.{}", series.live_path, *missing),
                      ledger::format_time(between.from), ledger::format_time(between.to)));
    }
    if (!missing && newer_start && is_next) evidence.continuous.push_back(between);
    missing.reset();
    newer_start = log->first;
  }
  return evidence;
}

// The requests of some files within a period.
class LogTraffic {
 public:
  LogTraffic(std::span<const LogTimes* const> files, ledger::Period period, const ledger::WorkCalendar& chain)
      : period_(period), chain_(chain) {
    for (const LogTimes* file : files) {
      for (const auto& [minute, requests] : file->by_minute) {
        if (minute + kLogMinute <= period.from || minute >= period.to) continue;
        by_minute_[minute] += requests;
        requests_ += requests;
      }
    }
    ledger::Seconds from = period.from;
    for (const auto& [minute, requests] : by_minute_) {
      if (from < minute) silences_.push_back({from, minute});
      from = minute + kLogMinute;
    }
    if (from < period.to) silences_.push_back({from, period.to});
    std::ranges::transform(silences_, std::back_inserter(lengths_), log_period_length);
    std::ranges::sort(lengths_, std::greater());
  }

  // The silences that the traffic does not explain.
  [[nodiscard]] std::vector<ledger::Period> gaps(const LogEvidence& evidence) const {
    std::vector<ledger::Period> found;
    std::ranges::copy_if(silences_, std::back_inserter(found),
                         [&](ledger::Period silence) { return is_gap(silence, evidence); });
    return found;
  }

 private:
  [[nodiscard]] bool is_gap(ledger::Period silence, const LogEvidence& evidence) const {
    const ledger::Seconds length = log_period_length(silence);
    if (length < 15 * kLogMinute || lies_within_any(silence, evidence.missing)) return false;
    const bool is_continuous = lies_within_any(silence, evidence.continuous);
    if (is_holiday_closure(silence, is_continuous)) return false;
    // Nights, weekends and the pauses between batches occur at least 3 times a month.
    const ledger::Seconds routine = nth_longest(3);
    const bool is_at_edge = silence.from == period_.from || silence.to == period_.to;
    const bool is_unusual = length > 3 * routine && is_improbable(length, is_at_edge ? 1 : silences_.size());
    // A file may be a concatenation, or the gateway's disk may have been full.
    if (is_continuous) return is_unusual && !is_at_edge && length >= ledger::kSecondsPerDay - kLogMinute;
    // If the same pause recurs every day, one of nearly twice the length spans a missing request.
    const bool breaks_schedule =
        !is_at_edge && routine != 0 && 4 * routine <= 5 * nth_longest(20) && 4 * length > 7 * routine;
    return is_unusual || breaks_schedule || is_busy_in_other_weeks(silence);
  }

  // Offices extend a holiday with leave. Where a file could be missing, the traffic must also pause at weekends.
  [[nodiscard]] bool is_holiday_closure(ledger::Period silence, bool is_continuous) const {
    const LogWeekdays days(silence, chain_);
    if (days.holidays == 0) return false;
    return is_continuous ? days.working <= days.holidays
                         : days.working == 0 && has_quiet_weekend_day(silence);
  }

  // One with less than a tenth of the daily average.
  [[nodiscard]] bool has_quiet_weekend_day(ledger::Period except) const {
    const auto days = static_cast<std::uint64_t>(log_period_length(period_) / ledger::kSecondsPerDay);
    for (auto day = ledger::day_of(period_.from - 1) + 1; day < ledger::day_of(period_.to); ++day) {
      const ledger::Period hours{ledger::start_of_day(day), ledger::start_of_day(day + 1)};
      if (!ledger::WorkCalendar().is_working_day(day) &&
          (hours.to <= except.from || hours.from >= except.to) && 10 * days * requests_in(hours) < requests_)
        return true;
    }
    return false;
  }

  [[nodiscard]] std::uint64_t requests_in(ledger::Period period) const {
    std::uint64_t requests = 0;
    for (auto at = by_minute_.lower_bound(period.from); at != by_minute_.end() && at->first < period.to; ++at)
      requests += at->second;
    return requests;
  }

  [[nodiscard]] ledger::Seconds nth_longest(std::size_t n) const {
    return n <= lengths_.size() ? lengths_[n - 1] : 0;
  }

  // Whether requests at random times would leave one of `tries` such silences in less than 1 month of 100.
  [[nodiscard]] bool is_improbable(ledger::Seconds length, std::size_t tries) const {
    const double share = static_cast<double>(length) / static_cast<double>(log_period_length(period_));
    return static_cast<double>(tries) * std::pow(1 - share, static_cast<double>(requests_)) < 0.01;
  }

  // Finds a missing working day, which is shorter than a weekend.
  [[nodiscard]] bool is_busy_in_other_weeks(ledger::Period silence) const {
    constexpr std::uint64_t kBusyMin = 20;
    std::size_t weeks = 0;
    for (const int days : {-28, -21, -14, -7, 7, 14, 21, 28}) {
      const ledger::Seconds shift = days * ledger::kSecondsPerDay;
      const ledger::Period other{silence.from + shift, silence.to + shift};
      if (other.from < period_.from || other.to > period_.to) continue;
      if (requests_in(other) < kBusyMin) {
        if (LogWeekdays(other, chain_).holidays == 0) return false;
        continue;
      }
      ++weeks;
    }
    return weeks >= 2;
  }

  ledger::Period period_;
  const ledger::WorkCalendar& chain_;
  std::map<ledger::Seconds, std::uint64_t> by_minute_;
  std::uint64_t requests_ = 0;
  std::vector<ledger::Period> silences_;
  std::vector<ledger::Seconds> lengths_;  // of the silences, longest first
};

}  // namespace

void LogTimes::add(ledger::Seconds time, ledger::Period month) {
  ++requests;
  first = std::min(first, time);
  last = std::max(last, time);
  if (!month.contains(time)) return;
  const ledger::Seconds minute = time - (time - month.from) % kLogMinute;
  const bool is_latest = !by_minute.empty() && by_minute.rbegin()->first == minute;
  ++(is_latest ? by_minute.rbegin()->second : by_minute[minute]);
}

std::vector<UserMessage> find_log_gaps(std::span<const LogTimes> logs, ledger::Period period,
                                       const ledger::WorkCalendar& chain) {
  if (is_single_burst(logs, period)) return {};
  const auto all_series = rotation_series(logs);
  LogEvidence all;
  std::vector<const LogTimes*> files;
  for (const auto& [name, series] : all_series) {
    const LogEvidence evidence = rotation_evidence(series, period);
    std::ranges::copy(evidence.continuous, std::back_inserter(all.continuous));
    std::ranges::copy(evidence.missing, std::back_inserter(all.missing));
    std::ranges::copy(evidence.messages, std::back_inserter(all.messages));
    std::ranges::copy(series.files, std::back_inserter(files));
  }
  const std::vector<ledger::Period> shared = LogTraffic(files, period, chain).gaps(all);
  for (const ledger::Period gap : shared)
    all.messages.push_back(UserMessage("the logs contain no request from {} to {}",
                                       ledger::format_time(gap.from), ledger::format_time(gap.to)));

  // One gateway's traffic hides another's gap. A single file may be that of a short-lived container.
  for (const auto& entry : all_series) {
    const LogSeries& series = entry.second;
    const auto runs_alongside = [&](const auto& other) {
      const ledger::Period span = other.second.span;
      return &other != &entry && std::min(span.to, series.span.to) - std::max(span.from, series.span.from) >
                                     ledger::kSecondsPerDay;
    };
    if (series.files.size() < 2 || std::ranges::none_of(all_series, runs_alongside)) continue;
    for (const ledger::Period gap :
         LogTraffic(series.files, period, chain).gaps(rotation_evidence(series, period))) {
      if (std::ranges::none_of(shared, [&](ledger::Period known) {
            return lies_within_any(known, {&gap, 1});
          }))
        all.messages.push_back(UserMessage("{} and its rotated files contain no request from {} to {}",
                                           series.live_path, ledger::format_time(gap.from),
                                           ledger::format_time(gap.to)));
    }
  }
  return std::move(all.messages);
}

}  // namespace circula::cli
