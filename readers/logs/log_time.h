// The times in access logs.
#pragma once

#include <optional>
#include <string_view>

#include "client/result.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

// --time-zone, as seconds east of UTC: "+08:00", "-0500", "+8", "UTC" or "UTC+8". E_USAGE.
[[nodiscard]] Result<ledger::Seconds> parse_time_zone(std::string_view text);

// Reads "01/Mar/2026:08:00:00 +0800", ISO 8601, or Unix time in seconds to nanoseconds. `zone` applies to a
// time without an offset. E_FORMAT, with the field "time-zone" if only that is missing.
[[nodiscard]] Result<ledger::Seconds> parse_log_time(std::string_view text,
                                                     std::optional<ledger::Seconds> zone);

}  // namespace circula::cli
