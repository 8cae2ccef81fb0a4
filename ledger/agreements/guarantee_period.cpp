#include "ledger/agreements/guarantee_period.h"

#include <algorithm>

#include "ledger/values/rule_fault.h"

namespace circula::ledger {
namespace {

// The calendar period of 1, 3 or 12 months that contains the time.
Period calendar_period_at(Seconds time, std::uint32_t months) {
  const CivilDate date = civil_date(day_of(time));
  const auto start_after = [&date](std::uint32_t elapsed) {
    return start_of_day(
        day_number({date.year + static_cast<std::int32_t>(elapsed / 12), elapsed % 12 + 1, 1}));
  };
  const std::uint32_t elapsed = (date.month - 1) / months * months;
  return {start_after(elapsed), start_after(elapsed + months)};
}

struct GuaranteeSeries {
  std::uint32_t months = 0;  // of a period; 0 without guarantees
  Period days;
  Seconds earlier_end_s = 0;   // of the last guarantee before the series
  bool states_period = false;  // in a version up to the applicable one
};

GuaranteeSeries guarantee_series_of(const LedgerAgreements& agreements, const std::string& agreement,
                                    int version) {
  const proto::AgreementState& state = must(agreements.state(agreement));
  const auto stated = [&](int number) {
    return agreements.guarantee_period(agreement_of(agreement), static_cast<std::uint32_t>(number));
  };
  const auto months = [&](int number) -> std::uint32_t {
    if (must(agreements.version(agreement, number)).guarantees.empty()) return 0;
    const proto::GuaranteePeriod period = stated(number);
    if (period == proto::GUARANTEE_PERIOD_YEAR) return 12;
    return period == proto::GUARANTEE_PERIOD_QUARTER ? 3 : 1;
  };
  const auto continues = [&](int number) {
    return months(number) == months(number + 1) && !guarantee_lapses(agreements, agreement, number);
  };
  int first = version, last = version;
  while (first > 1 && continues(first - 1)) --first;
  while (last < state.versions_size() && continues(last)) ++last;
  int earlier = first - 1;
  while (earlier > 0 && months(earlier) == 0) --earlier;

  GuaranteeSeries series;
  series.months = months(version);
  series.days = {start_of_day(day_of(state.versions(first - 1).from_s())), end_of_version_days(state, last)};
  if (earlier > 0) series.earlier_end_s = end_of_version_days(state, earlier);
  for (int number = first; number <= version; ++number)
    series.states_period |= stated(number) != proto::GUARANTEE_PERIOD_UNSPECIFIED;
  return series;
}

}  // namespace

bool guarantee_lapses(const LedgerAgreements& agreements, const std::string& agreement, int version) {
  const proto::AgreementState& state = must(agreements.state(agreement));
  const Seconds end_s = state.versions(version - 1).to_s();
  if (end_s == 0 || end_s > state.versions(version).from_s()) return false;
  const std::set<std::string> signers = parties_of(must(agreements.version(agreement, version + 1)));
  return !std::ranges::all_of(must(agreements.version(agreement, version)).guarantees,
                              [&](const Guarantee& guarantee) { return signers.contains(guarantee.party); });
}

Seconds end_of_version_days(const proto::AgreementState& agreement, int version) {
  const Seconds to_s = agreement.versions(version - 1).to_s();
  const Seconds end_s = start_of_day(day_of(to_s == 0 ? kTimeMax : to_s - 1)) + kSecondsPerDay;
  if (version == agreement.versions_size()) return end_s;
  return std::min(end_s, start_of_day(day_of(agreement.versions(version).from_s())));
}

bool is_period_closed(const proto::AgreementState& agreement, const Period& period) {
  return std::ranges::any_of(agreement.closed(), [&period](const proto::ClosedPeriod& closed) {
    return closed.from_s() <= period.from && period.to <= closed.to_s();
  });
}

std::optional<MeasuredGuarantees> guarantees_of_day(const LedgerAgreements& agreements,
                                                    const std::string& agreement, Seconds time) {
  const proto::AgreementState& state = must(agreements.state(agreement));
  // A day's earnings count towards the first guarantee that has not ended before it.
  for (int version = 1; version <= state.versions_size(); ++version) {
    if (end_of_version_days(state, version) <= time ||
        must(agreements.version(agreement, version)).guarantees.empty())
      continue;
    const GuaranteeSeries series = guarantee_series_of(agreements, agreement, version);
    const Period calendar = calendar_period_at(time, series.months);
    const Period days{std::max(calendar.from, series.earlier_end_s), std::min(calendar.to, series.days.to)};
    if (days.to <= series.days.from) break;
    return MeasuredGuarantees{agreements.version(agreement, last_version_before(state, days.to)), days};
  }
  return std::nullopt;
}

Error spans_ended_guarantee(Seconds end_s) {
  return error(Code::E_NO_AGREEMENT,
               UserMessage("a guarantee ended on {}; close the period up to that date separately",
                           format_date(day_of(end_s) - 1)),
               "from_s");
}

Result<std::optional<Period>> guaranteed_days(const LedgerAgreements& agreements,
                                              const std::string& agreement, int version,
                                              const Period& closing) {
  const GuaranteeSeries series = guarantee_series_of(agreements, agreement, version);
  if (closing.from < series.earlier_end_s) return spans_ended_guarantee(series.earlier_end_s);
  if (series.months == 0) return std::optional<Period>();

  const auto clipped = [&series](const Period& days) {
    return Period{std::max(days.from, series.days.from), std::min(days.to, series.days.to)};
  };
  const Period covered = clipped(closing);
  const Period first = calendar_period_at(covered.from, series.months);
  const Period last = calendar_period_at(covered.to - 1, series.months);
  const Period whole = clipped({first.from, last.to});
  const bool is_partly_closed = std::ranges::any_of(
      must(agreements.state(agreement)).closed(), [&whole](const proto::ClosedPeriod& closed) {
        return closed.from_s() < whole.to && whole.from < closed.to_s();
      });
  if (first == last && is_partly_closed) return std::optional<Period>();
  if (covered == whole && (first == last || !series.states_period))
    return std::optional(Period{std::max(first.from, series.earlier_end_s), whole.to});
  const Period expected = clipped(first);
  return error(
      Code::E_TERMS,
      UserMessage("guarantees are settled one whole period at a time; close from {} to {} (exclusive)",
                  format_date(day_of(expected.from)), format_date(day_of(expected.to))),
      covered.from == expected.from ? "to_s" : "from_s");
}

}  // namespace circula::ledger
