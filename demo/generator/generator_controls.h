// Chief Data Officers in a generated year. After the last ordinary deal, the buyer sets an approval policy and gives the
// broker a mandate. Both apply to the deals of generator_tasks.h.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

void plan_controls(GeneratorYearPlan& year);

}  // namespace circula::cli
