// Products in a generated year that nobody has bought, so that the demo can deliver them.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

// The first column of its sample names the file of each row.
extern const SampleProduct kDeliverableSample, kSubscriptionSample;

// Labels the subject of a file with an API "deliverable", and that of a folder "subscription".
void plan_deliverable_products(GeneratorYearPlan& year);

}  // namespace circula::cli
