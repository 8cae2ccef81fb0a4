// A weather API in a generated year, metered for three months. The buyer is silent about May and counts slightly less
// in June. July is still running.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

void plan_metering(GeneratorYearPlan& year);

}  // namespace circula::cli
