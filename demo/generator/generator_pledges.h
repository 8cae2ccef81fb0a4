// Pledges to the bank in a generated year: one is released, one is enforced, one stays open and one awaits signatures.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

void plan_pledges(GeneratorYearPlan& year);

}  // namespace circula::cli
