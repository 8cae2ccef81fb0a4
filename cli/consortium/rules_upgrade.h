// `circula rules upgrade`: takes a chain through each rules version up to the target.
//
// Crash behaviour: progress is read from the chain and from the file rules-N.json, so any run can be repeated.
#pragma once

#include "cli/shell/shell.h"

namespace circula::cli {

[[nodiscard]] Result<int> upgrade_rules(Shell& shell, const Arguments& arguments);

}  // namespace circula::cli
