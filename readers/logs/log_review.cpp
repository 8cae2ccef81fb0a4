#include "readers/logs/log_review.h"

#include <fmt/core.h>
#include <boost/json.hpp>
#include <numeric>

#include "client/nodes/names.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"

namespace circula::cli {
namespace {

struct SkippedLogLines {
  std::string_view field, reason;
  NotedLines CallCounts::*lines;
};

constexpr SkippedLogLines kSkippedLogLines[] = {
    {"other_months", "in another month", &CallCounts::other_months},
    {"not_billable", "status not billable", &CallCounts::not_billable},
    {"other_methods", "OPTIONS or excluded method", &CallCounts::other_methods},
    {"without_key", "no contract key", &CallCounts::without_key},
    {"unknown_key", "unknown contract key", &CallCounts::unknown_key},
    {"unreadable", "unreadable line", &CallCounts::unreadable},
    {"diagnostics", "diagnostic message", &CallCounts::diagnostics},
    {"holes", "block of NUL bytes", &CallCounts::holes},
};

std::vector<UserMessage> abridged_log_faults(std::vector<UserMessage> faults) {
  constexpr std::size_t kListedMax = 10;
  if (faults.size() <= kListedMax) return faults;
  faults[kListedMax] = UserMessage("further findings: {}", faults.size() - kListedMax);
  faults.resize(kListedMax + 1);
  return faults;
}

boost::json::object log_times_json(const LogTimes& times) {
  boost::json::object json{{"requests", times.requests}};
  if (times.requests == 0) return json;
  json["first"] = ledger::format_time(times.first);
  json["last"] = ledger::format_time(times.last);
  return json;
}

}  // namespace

LogReview::LogReview(const CallCounts& counts, const CountingRules& rules, ledger::Period period,
                     const ledger::WorkCalendar& chain)
    : counts_(counts), rules_(rules) {
  for (const LogTimes& log : counts.logs) {
    all_.requests += log.requests;
    all_.first = std::min(all_.first, log.first);
    all_.last = std::max(all_.last, log.last);
  }
  // The next running total will include what this one lacks at its end.
  if (!rules.is_final) period.to = std::min(period.to, all_.last);
  gaps_ = find_log_gaps(counts.logs, period, chain);
}

std::optional<UserMessage> missing_calls(const std::string& contract, const ContractCalls& counted,
                                         ledger::Period month, std::uint64_t total,
                                         ledger::Seconds submitted_at) {
  constexpr ledger::Seconds kClockSkewMax = 300;
  const ledger::Seconds days =
      std::clamp<ledger::Seconds>((submitted_at + kClockSkewMax - month.from) / ledger::kSecondsPerDay + 1, 0,
                                  std::ssize(counted.by_day));
  const std::uint64_t by_then =
      std::accumulate(counted.by_day.begin(), counted.by_day.begin() + days, std::uint64_t{0});
  if (by_then >= total) return std::nullopt;
  return UserMessage("the running total of {} was {} on {}, but the logs contain {} calls up to that day",
                     short_id(contract), total, ledger::day_key(submitted_at), by_then);
}

void LogReview::compare_total(const std::string& contract, const ContractCalls& counted, std::uint64_t total,
                              ledger::Seconds submitted_at) {
  if (auto gap = missing_calls(contract, counted, rules_.month, total, submitted_at))
    gaps_.push_back(std::move(*gap));
}

Result<void> LogReview::check_attributed(bool skips_unknown) const {
  const NotedLines &unknown = counts_.unknown_key, &keyless = counts_.without_key;
  const std::uint64_t left_out = unknown.count + keyless.count;
  if (left_out != 0 && !skips_unknown && (rules_.is_final || counts_.by_contract.empty())) {
    const UserMessage example = unknown.count != 0 ? UserMessage("{} has the key {}", unknown.first,
                                                                 quoted_log_key(unknown.first_key))
                                                   : UserMessage("{} has no key", keyless.first);
    return error(Code::E_FORMAT,
                 UserMessage("billable calls without a contract: {}; {}; check --contract-key and "
                             "--contracts, or leave them out with --skip-unknown",
                             left_out, example));
  }
  // The wrong log, such as the one rotated in at midnight, must not close a month with a bill of 0.
  if (!rules_.is_final || !counts_.by_contract.empty() ||
      counts_.other_months.count + counts_.unreadable.count == 0)
    return {};
  return error(Code::E_FORMAT,
               UserMessage("the logs contain no billable call for {}, and cover {} to {}; pass that month's "
                           "logs, or an empty file if there were no calls",
                           ledger::month_key(rules_.month.from), ledger::format_time(all_.first),
                           ledger::format_time(all_.last)));
}

Result<void> LogReview::check_complete(bool allows_gaps) const {
  UserMessage text;
  const auto add = [&](const std::vector<UserMessage>& faults, std::string_view remedy) {
    if (faults.empty()) return;
    for (const UserMessage& fault : abridged_log_faults(faults)) text = text.followed_by(fault);
    text = text.followed_by(remedy);
  };
  if (!allows_gaps)
    add(gaps_, "add the missing logs, or confirm with --allow-gaps that there were no calls to bill");
  if (!rules_.allows_overlaps)
    add(counts_.overlaps, "remove the copy, or confirm with --allow-overlaps that these are separate calls");
  if (text.empty()) return {};
  return error(Code::E_USAGE, UserMessage("no final count was submitted; the logs cover {} to {}",
                                          ledger::format_time(all_.first), ledger::format_time(all_.last))
                                  .followed_by(text));
}

std::string LogReview::text() const {
  std::string text = all_.requests == 0 ? tr("The logs contain no requests.\n")
                                        : tr("The logs cover {} to {}. Files: {}; requests: {}\n",
                                             ledger::format_time(all_.first), ledger::format_time(all_.last),
                                             counts_.logs.size(), all_.requests);
  for (const UserMessage& gap : abridged_log_faults(gaps_))
    text += tr("Gap: {}\n", shown_sentence(translated(gap)));
  for (const UserMessage& overlap : abridged_log_faults(counts_.overlaps))
    text += tr("Overlap: {}\n", shown_sentence(translated(overlap)));
  for (const SkippedLogLines& skipped : kSkippedLogLines) {
    if (const NotedLines& lines = counts_.*skipped.lines; lines.count != 0)
      text += tr("Not counted, {}: {} (first at {})\n", translated(skipped.reason), lines.count, lines.first);
  }
  if (const NotedLines& lines = counts_.other_case; lines.count != 0)
    text += tr("Counted, although the key's case differs: {} (first at {})\n", lines.count, lines.first);
  return text;
}

void LogReview::add_facts(boost::json::object& facts) const {
  boost::json::object skipped;
  for (const SkippedLogLines& kind : kSkippedLogLines) skipped[kind.field] = (counts_.*kind.lines).count;
  boost::json::array files;
  for (const LogTimes& log : counts_.logs)
    files.emplace_back(log_times_json(log)).get_object()["path"] = log.path;
  facts["skipped"] = std::move(skipped);
  facts["other_case"] = counts_.other_case.count;
  facts["period"] = log_times_json(all_);
  facts["files"] = std::move(files);
  const auto texts = [](const std::vector<UserMessage>& faults) {
    boost::json::array list;
    for (const UserMessage& fault : faults) list.emplace_back(fault.text());
    return list;
  };
  facts["gaps"] = texts(gaps_);
  facts["overlaps"] = texts(counts_.overlaps);
}

}  // namespace circula::cli
