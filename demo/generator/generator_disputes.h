// Disputes in a generated year: one ends in a refund that a payee cannot return, and one awaits its ruling.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

void plan_disputes(GeneratorYearPlan& year);

}  // namespace circula::cli
