// What titles have since rules 2, in a generated data set: several to the same data, an end without a renewal, objections
// that are upheld and refused, licences without a sale, and on the last day a regulator's order with all that was made of the data.
// The year ends with two applications for the registrar, and an overdue objection for the regulator.
//
// The truth's labels name them: "shared data", "lapsed title", "objection upheld", "objection refused", "licence",
// "licence taken back", "frozen title", "open application".
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

// All but the order are about assets of their own, with which nobody trades.
void plan_titles(GeneratorYearPlan& year, std::int64_t last_day);

// Applies for all three rights to an asset that is never sold.
[[nodiscard]] ledger::ShortId apply_for_title(GeneratorYearPlan& year, const GeneratedOrganisation& applicant,
                                              const ledger::proto::AssetDescription& description);
// Publishes an asset's or product's application now. After the notice period, certifies it and calls `then`, if set.
void certify_after_notice(GeneratorYearPlan& year, const ledger::ShortId& title,
                          const GeneratedOrganisation& holder, const std::function<void()>& then = {});

}  // namespace circula::cli
