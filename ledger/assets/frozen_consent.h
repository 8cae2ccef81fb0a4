// The regulators that must cosign when frozen property loses value with its owner's consent.
#pragma once

#include "ledger/state/execution.h"

namespace circula::ledger {

// Requires a regulator that can lift an order of `issuer`: E_FROZEN.
[[nodiscard]] Result<void> require_freeze_regulator(Execution& execution, const std::string& issuer,
                                                    std::string_view field);
// The same for each freeze on all the money of a lender or creditor. Does nothing before rules 3.
[[nodiscard]] Result<void> require_creditors_regulators(Execution& execution, const std::string& creditor,
                                                        std::string_view field);

}  // namespace circula::ledger
