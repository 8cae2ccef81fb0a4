// A product in a generated year that nobody has bought, so that the demo can deliver it as a file and through an API.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

// Labels its product's subject "deliverable".
void plan_deliverable_product(GeneratorYearPlan& year);

}  // namespace circula::cli
