// Clearing in a generated year. All exchanges join in February 2023. From then on, admitted buyers purchase at other
// exchanges, and a cycle is cut on Fridays and paid on Mondays. The last cycle is left unpaid.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

void plan_clearing(GeneratorYearPlan& year);

// Once clearing has begun, a buyer from another exchange than this admitted one; otherwise the same buyer.
[[nodiscard]] const GeneratedOrganisation& guest_instead_of(GeneratorYearPlan& year,
                                                            const GeneratedOrganisation& buyer);

// Deposits the amount at the buyer's home exchange, and moves it if the buyer is a guest at `exchange`.
void fund_from_home(GeneratorYearPlan& year, const GeneratedOrganisation& buyer,
                    const GeneratedOrganisation& exchange, std::int64_t amount_minor);

}  // namespace circula::cli
