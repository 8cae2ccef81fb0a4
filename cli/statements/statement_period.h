// The period of a statement, as people ask for it: --month 2023-05 or last, --quarter 2023-Q2, --year 2023,
// --from and --to, each a day, a month or a moment. A day that is named is in the period.
#pragma once

#include <functional>
#include <optional>

#include "cli/shell/command.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

// What "this month" is counted from.
using AskNow = std::function<Result<ledger::Seconds>()>;

// None when no option names one: everything. E_USAGE names the option; only words such as "last" ask for now.
[[nodiscard]] Result<std::optional<ledger::Period>> statement_period(const Arguments& arguments,
                                                                     const AskNow& now);

}  // namespace circula::cli
