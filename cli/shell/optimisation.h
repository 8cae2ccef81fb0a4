// Whether this binary is fit for production and benchmarks. The quick build leaves node/ and cli/ unoptimised.
#pragma once

#include <string>

namespace circula::cli {

[[nodiscard]] bool is_optimised();
// For the terminal, if it is not: the consequence, and the command that builds an optimised binary.
[[nodiscard]] std::string unoptimised_notice();

}  // namespace circula::cli
