// What titles have since rules 2, in a generated data set: several to the same data, an end without a renewal, objections
// that are upheld and refused, licences without a sale, and on the last day a regulator's order with all that was made of the data.
// The year ends with two applications for the registrar, and an overdue objection for the regulator.
//
// The truth's labels name them: "shared data", "lapsed title", "objection upheld", "objection refused", "licence",
// "licence taken back", "frozen title".
#pragma once

#include "cli/generator/generator_assets.h"

namespace circula::cli {

// All but the order are about assets of their own, with which nobody trades.
void plan_titles(GeneratorYearPlan& year, std::int64_t last_day);

}  // namespace circula::cli
