// Assessment in a generated year: the regulator accredits assessors, which assess part of the catalogue. On 1 December
// 2022 the members turn on both switches, so every later listing has a compliance assessment.
#pragma once

#include "demo/generator/generator_attestations.h"

namespace circula::cli {

void plan_assessments(GeneratorYearPlan& year);

// Call these after an asset is certified, and before a product is listed.
void assess_generated_asset(GeneratorYearPlan& year, const GeneratedAsset& asset);
void assess_generated_product(GeneratorYearPlan& year, const GeneratedProduct& product);
[[nodiscard]] bool are_switches_on(const GeneratorYearPlan& year);

// The assessor that a portfolio's owner engages. It is accredited for every activity.
[[nodiscard]] const GeneratedOrganisation& portfolio_assessor(const GeneratorYearPlan& year,
                                                              std::size_t portfolio);
[[nodiscard]] ledger::proto::Attest generated_valuation(GeneratorYearPlan& year, const ledger::ShortId& title,
                                                        const GeneratedOrganisation& client,
                                                        std::int64_t value_yuan);

}  // namespace circula::cli
