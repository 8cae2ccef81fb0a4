// config/terms: the switches, periods and thresholds of assessment and security governance. Genesis or the upgrade to
// rules 3 creates it. A resolution's change applies from the next entry.
#pragma once

#include "ledger/members/terms.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kTermsFamily;

inline constexpr std::uint16_t kEffectTerms = 3721;

// The initial values, without a start time.
[[nodiscard]] proto::Terms default_terms();

// One read. REQUIRES: Feature::kTerms.
[[nodiscard]] proto::Terms chain_terms(Execution& execution);
void write_terms(Execution& execution, const proto::Terms& terms);

// Creates the subject if the rules have it and it does not exist yet.
void initialise_terms(Execution& execution);

}  // namespace circula::ledger
