// The products of a generated year that the demo's connectors deliver.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

// The first column of its sample names the file of each row.
extern const SampleProduct kDeliverableSample, kSubscriptionSample;

// Labels the subject of a file with an API "deliverable", and that of a folder "subscription".
void plan_deliverable_products(GeneratorYearPlan& year, const std::string& connector);

// The file and the API's response: the product's sample, as CSV.
[[nodiscard]] std::string demo_arrivals(Language language);

}  // namespace circula::cli
