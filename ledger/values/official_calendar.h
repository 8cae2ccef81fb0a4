// China's public holidays and make-up working days, which the State Council announces a year at a time. Commands offer
// them for genesis and resolutions. Rules never read them, so a release can add years.
#pragma once

#include <optional>
#include <set>

#include "ledger/values/calendar.h"

namespace circula::ledger {

inline constexpr std::int32_t kFirstOfficialYear = 2022;
inline constexpr std::int32_t kLastOfficialYear = 2027;

struct CalendarExceptions {
  std::set<DayNumber> holidays;  // weekdays only
  std::set<DayNumber> workdays;  // weekend days only
  friend bool operator==(const CalendarExceptions&, const CalendarExceptions&) = default;
};

// nullopt for a year that this release does not include.
[[nodiscard]] std::optional<CalendarExceptions> official_year(std::int32_t year);

}  // namespace circula::ledger
