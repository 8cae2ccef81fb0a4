#include "cli/consortium/official_holidays.h"

namespace circula::cli {

ledger::Result<ledger::CalendarExceptions> official_days(std::int32_t first_year, std::int32_t last_year) {
  ledger::CalendarExceptions all;
  for (std::int32_t year = first_year; year <= last_year; ++year) {
    auto days = ledger::official_year(year);
    if (!days)
      return error(ledger::Code::E_USAGE,
                   UserMessage("this release includes the official holidays of {} to {}, but not of {}; list "
                               "the dates from the State Council's notice instead",
                               ledger::kFirstOfficialYear, ledger::kLastOfficialYear, year));
    all.holidays.merge(days->holidays);
    all.workdays.merge(days->workdays);
  }
  return all;
}

}  // namespace circula::cli
