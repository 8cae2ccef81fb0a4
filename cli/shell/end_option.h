// Ends as users type them. --through includes its day; the options of earlier releases, such as --to, exclude theirs,
// as the ledger does.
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

// Adds the exclusive option, such as "--to", with the time at which --through ends. E_USAGE if both were given.
[[nodiscard]] Result<Arguments> with_exclusive_end(Arguments arguments, std::string_view exclusive);

// If the exclusive option names a day or a month, reports the last day that it covers.
void note_last_day(Shell& shell, const Arguments& typed, std::string_view exclusive);

// Explains a spelling that is easy to misread. With --json, stderr is reserved for the error.
void note_spelling(Shell& shell, const std::string& sentence);

}  // namespace circula::cli
