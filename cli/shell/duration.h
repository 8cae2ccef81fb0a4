// Durations in options.
#pragma once

#include <cstdint>
#include <string_view>

#include "cli/shell/problem.h"

namespace circula::cli {

// "90m", "12h", "30d" in milliseconds: E_USAGE.
[[nodiscard]] Result<std::uint64_t> parse_duration_ms(std::string_view text);

}  // namespace circula::cli
