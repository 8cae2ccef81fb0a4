// Reads the options of `circula audit` that concern turnover, including the regulator's list of affiliates.
#pragma once

#include "cli/shell/shell.h"
#include "ledger/audit/turnover.h"

namespace circula::cli {

[[nodiscard]] Result<ledger::TurnoverQuestion> turnover_question(Shell& shell, const Arguments& arguments);

}  // namespace circula::cli
