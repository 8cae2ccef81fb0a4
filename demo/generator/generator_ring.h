// Three companies that buy only from one another, for the audit's class `circular`. They are labelled "ring_members".
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

// What each sale returns to its buyer: the price, less the exchange's fee.
inline constexpr std::int64_t kRingReturnsMinor = 29'400'000;

void plan_ring(GeneratorYearPlan& year);

}  // namespace circula::cli
