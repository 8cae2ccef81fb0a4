// Takes one balance to its limit, so that later moves and deadlines cannot credit it.
#pragma once

#include "tests/adversary/world.h"

namespace circula::ledger::testing {

// In the current currency. Clearing brings the part that the exchange's bank account has no space for.
void fill_balance(World& world, const std::string& oid, const std::string& exchange);

}  // namespace circula::ledger::testing
