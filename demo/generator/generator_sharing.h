// Government sharing in a generated year: 20 departments publish entries and request each other's data.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

// Labels the only department that misses deadlines "late department".
void plan_sharing(GeneratorYearPlan& year);

}  // namespace circula::cli
