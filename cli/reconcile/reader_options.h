// The readers' settings from the command line. E_USAGE for an invalid one.
#pragma once

#include "cli/shell/command.h"
#include "readers/statements/read_options.h"

namespace circula::cli {

// Overrides all settings but `columns`, whose names depend on the command.
[[nodiscard]] Result<void> read_table_options(const Arguments& arguments, tables::Options& options);
// Command-line options override those of --profile.
[[nodiscard]] Result<bank::ReadOptions> read_statement_options(const Arguments& arguments);

}  // namespace circula::cli
