// Ends as users type them. --through includes its day, unlike the ledger's ends.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cli/shell/command.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

inline constexpr std::string_view kThrough = "--through";

// The first second after a day or a month. A time is returned as it is.
[[nodiscard]] std::optional<ledger::Seconds> end_after(std::string_view last);

// If --through was given, sets the argument `name` to the time at which it ends.
[[nodiscard]] Result<Arguments> with_exclusive_end(Arguments arguments, std::string_view name);

}  // namespace circula::cli
