// Lists a buyer's contracts for a listing that is sold by the month. The state has no such index, so a node supplies it
// from its views.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "ledger/values/object_id.h"
#include "ledger/values/outcome.h"

namespace circula::ledger {

using MonthlyContracts =
    std::function<Result<std::vector<ShortId>>(const std::string& buyer, const std::string& listing)>;

}  // namespace circula::ledger
