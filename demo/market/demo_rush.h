// Envelopes that do not depend on each other, for several clients to send at once: daily files that a merchant
// applies to register on one ledger day, and that the registrar refuses.
#pragma once

#include "demo/generator/generator_ledger_year.h"

namespace circula::cli {

// The same seed, members and chain give the same bytes. Adds the records to the truth.
[[nodiscard]] std::vector<GeneratedEnvelope> generate_rush(const GeneratorPlan& plan,
                                                           const GeneratedWorld& world, std::int64_t time_s,
                                                           GeneratorTruth& truth);

}  // namespace circula::cli
