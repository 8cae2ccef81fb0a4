// `circula tasks`: displays the pending actions that a node reports.
#pragma once

#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "client/nodes/names.h"

namespace circula::cli {

[[nodiscard]] Result<int> show_tasks(Shell& shell, const Arguments& arguments);

// Formats the subjects returned by GET /v1/tasks, earliest deadline first. Empty if they have no tasks.
[[nodiscard]] Result<std::string> tasks_text(Shell& shell, Names& names, const boost::json::array& subjects);

}  // namespace circula::cli
