// The directory of a demonstration: made by it alone, so that it may remove it again.
#pragma once

#include <string>

#include "ledger/values/outcome.h"

namespace circula::cli {

// Makes `name`, or without one the first of circula-demo, circula-demo-2, … that is free in `place`, and says
// its absolute path. E_FILE when `name` is there already. Two that call at once never get the same one.
[[nodiscard]] ledger::Result<std::string> make_demo_directory(const std::string& name,
                                                              const std::string& place = ".");

}  // namespace circula::cli
