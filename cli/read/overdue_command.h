// `circula overdue`: displays the duties that a node reports.
#pragma once

#include "cli/shell/command.h"

namespace circula::cli {

[[nodiscard]] Result<int> show_overdue(Shell& shell, const Arguments& arguments);

}  // namespace circula::cli
