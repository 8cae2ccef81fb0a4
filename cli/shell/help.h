// Help, made from the rows of the commands.
#pragma once

#include <string>
#include <string_view>

#include "cli/shell/command.h"

namespace circula::cli {

// Fits a screen of 80 by 24.
[[nodiscard]] std::string program_help();
// `circula help all`
[[nodiscard]] std::string full_help();
[[nodiscard]] std::string group_help(std::string_view group);
[[nodiscard]] std::string command_help(const Command& command);

}  // namespace circula::cli
