// Verifies files that are judged by the genesis instead of a trust policy: evidence against a node, and lists of voters.
#pragma once

#include "cli/shell/shell.h"

namespace circula::cli {

[[nodiscard]] Result<int> verify_held_evidence(Shell& shell, const Arguments& arguments,
                                               const std::string& text);
[[nodiscard]] Result<int> verify_voters(Shell& shell, const Arguments& arguments, const std::string& text);

}  // namespace circula::cli
