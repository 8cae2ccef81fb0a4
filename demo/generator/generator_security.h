// Security governance in a generated year:
//  - the vendor licenses a de-identified product, also abroad, and then some persons withdraw their consent;
//  - the provider licenses important data after a risk assessment;
//  - the regulator recalls a trader's data and seizes its right O. One of the three licensees ignores the recall.
//
// These titles have standalone licences, so they do not change the year's sales.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

void plan_security(GeneratorYearPlan& year);

}  // namespace circula::cli
