// statement: income or an account in a period, on the screen or as a file for accountants.
#pragma once

#include "cli/shell/shell.h"

namespace circula::cli {

[[nodiscard]] Result<int> statement(Shell& shell, const Arguments& arguments);

}  // namespace circula::cli
