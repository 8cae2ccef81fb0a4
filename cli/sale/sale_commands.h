// The entry points of `circula sell` and `circula buy`, whose options are in sale_commands.cpp.
#pragma once

#include "cli/shell/command.h"

namespace circula::cli {

[[nodiscard]] Result<int> run_sell(Shell& shell, const Arguments& arguments);
[[nodiscard]] Result<int> run_buy(Shell& shell, const Arguments& arguments);

}  // namespace circula::cli
