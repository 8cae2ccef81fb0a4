// Deals in a generated data set that break no rule and that an audit shows: sellers who buy from one
// another among their other trade, and deals cut to stay below the approval limit.
#pragma once

#include "demo/generator/generator_trade.h"

namespace circula::cli {

// Makes a pattern out of a deal of this total, when the data set still lacks one and the market has the
// members for it; says whether it did.
bool trade_in_pattern(GeneratorYearPlan& year, std::int64_t total_minor);

}  // namespace circula::cli
