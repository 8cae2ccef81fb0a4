// An authorised operation in a generated year: a refused price, a free order, and income above the revenue cap.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

void plan_operation(GeneratorYearPlan& year);

}  // namespace circula::cli
