#pragma once

#include "cli/shell/shell.h"

namespace circula::cli {

// Writes an embedded page to -o FILE (default: `name`), and prints its SHA-256. `kind` names the --json output.
[[nodiscard]] Result<int> write_web_file(Shell& shell, const Arguments& arguments, const std::string& name,
                                         std::string_view kind);

}  // namespace circula::cli
