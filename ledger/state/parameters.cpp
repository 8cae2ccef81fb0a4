#include "ledger/state/parameters.h"

#include <vector>

namespace circula::ledger {

WorkCalendar work_calendar(const proto::Parameters& parameters) {
  const std::vector<DayNumber> holidays(parameters.holidays().begin(), parameters.holidays().end());
  const std::vector<DayNumber> workdays(parameters.workdays().begin(), parameters.workdays().end());
  return {holidays, workdays};
}

std::optional<std::int32_t> year_without_holidays(const proto::Parameters& parameters, Seconds now) {
  constexpr Seconds kNotice = 90 * kSecondsPerDay;
  if (parameters.holidays().empty()) return std::nullopt;
  const std::int32_t last = civil_date(static_cast<DayNumber>(*parameters.holidays().rbegin())).year;
  if (civil_date(day_of(now + kNotice)).year <= last) return std::nullopt;
  return std::max(last + 1, civil_date(day_of(now)).year);
}

}  // namespace circula::ledger
