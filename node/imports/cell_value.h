// Checks one cell against the type of its column.
#pragma once

#include "node/imports/plan.h"

namespace circula::node::imports {

// Returns the value as ledger/format/json_view.h reads it, or null if the cell is empty or invalid. Problems and
// changes to the text are added to `plan`.
[[nodiscard]] boost::json::value cell_value(const PlanRequest& request, std::uint32_t rules,
                                            const Column& column, const boost::json::value& cell,
                                            RowPlan& plan);

// The organisation code in a text, which may also contain a name. Empty unless there is exactly one.
[[nodiscard]] std::string organisation_in(std::string_view text);

// Multiplies a plain decimal by 10^decimals. Fails if the result is fractional or exceeds the largest amount.
[[nodiscard]] std::optional<std::int64_t> scaled_decimal(std::string_view text, unsigned decimals);

// Keeps the first problem of each kind in a column, with an excerpt of its value.
void add_problem(std::vector<Problem>& problems, Problem problem);

}  // namespace circula::node::imports
