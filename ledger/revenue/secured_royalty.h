// The royalty that a list of steps pays in the worst case. A step pays at most the remainder of the earlier steps, so
// a nominal rate alone guarantees nothing.
#pragma once

#include <string_view>
#include <vector>

#include "ledger/revenue/revenue_agreement.h"

namespace circula::ledger {

// A lower bound, in ppm of the gross, for any amount and any state of the counters. It ignores rounding to minor
// units, and counts only royalties with the base kGross. REQUIRES: check_terms().
[[nodiscard]] std::int64_t secured_royalty_ppm(const std::vector<RevenueStep>& steps,
                                               std::string_view product);

}  // namespace circula::ledger
