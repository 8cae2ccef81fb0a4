// Formats exclusive ends. The ledger stores the first instant at which something is no longer valid; readers expect
// the last day on which it is. An end within a day is always shown as its exact time.
#pragma once

#include <string>

#include "ledger/values/calendar.h"

namespace circula::cli {

// For use after "until" or "by": 2028-01-01T00:00:00+08:00 becomes "2027-12-31".
[[nodiscard]] std::string last_valid_text(ledger::Seconds end);
// For use beside any label: the same end becomes "2027-12-31 24:00".
[[nodiscard]] std::string end_instant_text(ledger::Seconds end);

}  // namespace circula::cli
