// The word `official` in a command's list of holidays.
#pragma once

#include "ledger/values/official_calendar.h"

namespace circula::cli {

inline constexpr std::string_view kOfficialHolidays = "official";

// The days of a range of years. E_USAGE if this release does not include one of them.
[[nodiscard]] ledger::Result<ledger::CalendarExceptions> official_days(std::int32_t first_year,
                                                                       std::int32_t last_year);

}  // namespace circula::cli
