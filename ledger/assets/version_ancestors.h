// The ancestors that a product's versions store.
//
// A product from earlier rules can exceed the limits. The search then stops after kProductVersionsMax versions, or with
// the version that brings the result to kProductAncestorsMax + 1 ids. The versions up to there count as read, and no
// others, whether or not the block has read them before.
#pragma once

#include "ledger/state/execution.h"

namespace circula::ledger {

// Empty if there is no such version.
[[nodiscard]] std::vector<ShortId> ancestors_of_version(Execution& execution, const ShortId& product,
                                                        std::uint32_t version);

// Each id once, newest version first. REQUIRES: `newest` is the product's number of versions.
[[nodiscard]] std::vector<ShortId> ancestors_of_all_versions(Execution& execution, const ShortId& product,
                                                             std::uint32_t newest);

}  // namespace circula::ledger
