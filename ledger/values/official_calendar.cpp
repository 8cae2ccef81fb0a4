#include "ledger/values/official_calendar.h"

namespace circula::ledger {
namespace {

// The days that differ from a Monday-to-Friday week, as month * 100 + day. Zeros fill each row.
constexpr std::uint32_t kOfficialExceptions[][32] = {
    // 2022
    {103, 129, 130, 131, 201, 202,  203,  204,  402,  404,  405,  424, 502,
     503, 504, 507, 603, 912, 1003, 1004, 1005, 1006, 1007, 1008, 1009},
    // 2023
    {102, 123, 124, 125, 126, 127,  128,  129,  405,  423,  501,  502, 503,
     506, 622, 623, 625, 929, 1002, 1003, 1004, 1005, 1006, 1007, 1008},
    // 2024
    {101, 204, 212, 213, 214, 215, 216, 218,  404,  405,  407,  428,  501, 502,
     503, 511, 610, 914, 916, 917, 929, 1001, 1002, 1003, 1004, 1007, 1012},
    // 2025
    {101, 126, 128, 129, 130,  131,  203,  204,  208,  404,  427, 501,
     502, 505, 602, 928, 1001, 1002, 1003, 1006, 1007, 1008, 1011},
    // 2026
    {101, 102, 104, 214, 216, 217, 218,  219,  220,  223,  228,  406, 501,
     504, 505, 509, 619, 920, 925, 1001, 1002, 1005, 1006, 1007, 1010},
    // 2027
    {101, 131, 205, 208, 209, 210,  211,  212,  214,  405,  503, 504,
     505, 508, 609, 915, 926, 1001, 1004, 1005, 1006, 1007, 1009},
};
static_assert(std::size(kOfficialExceptions) == kLastOfficialYear - kFirstOfficialYear + 1);

}  // namespace

std::optional<CalendarExceptions> official_year(std::int32_t year) {
  if (year < kFirstOfficialYear || year > kLastOfficialYear) return std::nullopt;
  CalendarExceptions days;
  for (const std::uint32_t date : kOfficialExceptions[year - kFirstOfficialYear]) {
    if (date == 0) break;
    const DayNumber day = day_number({year, date / 100, date % 100});
    (WorkCalendar().is_working_day(day) ? days.holidays : days.workdays).insert(day);
  }
  return days;
}

}  // namespace circula::ledger
