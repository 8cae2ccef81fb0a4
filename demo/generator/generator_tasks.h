// The end of a generated year, so that every role has a typical month and a task in the web UI.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

// Recent sales, open deals and a payout. The tasks of the registrar and the regulator come from plan_titles().
void plan_tasks(GeneratorYearPlan& year, std::int64_t last_day);

}  // namespace circula::cli
