// The rows of a bank statement that pay or return a payout, which they identify by its transfer reference.
#pragma once

#include "node/imports/row.h"

namespace circula::node::imports {

// Adds a debit to `request.debits`.
void survey_payout(PlanRequest& request, const boost::json::object& cells);

// Returns false if the row is an ordinary credit, which quotes no payout.
[[nodiscard]] bool plan_payout(Row& row);

}  // namespace circula::node::imports
