// Moves of several records, for the properties of rules 4 that no effect shows. Each reports its own violation.
#pragma once

#include <functional>

#include "tests/adversary/world.h"

namespace circula::ledger::testing {

// A sole holder has the sale of right O signed with a later date, and submits it after `burden` has acted on the title.
void keep_signed_sale(World& world, const std::string& title, const std::function<void()>& burden);
// A buyer lets more purchase orders expire at once than a block processes, just before another buyer's.
void flood_deadlines(World& world, const std::string& listing);

}  // namespace circula::ledger::testing
