// Overriding a regulator's decision about a relationship between organisations, such as a grant or an operation.
#pragma once

#include <set>

#include "ledger/state/execution.h"

namespace circula::ledger {

// As can_overrule(), but never for one of the parties.
[[nodiscard]] bool can_overrule_for(Execution& execution, const std::string& oid,
                                    const std::string& regulator, const std::set<std::string>& parties);

// Requires the signature of the regulator, or of one that can overrule it: E_POLICY.
[[nodiscard]] Result<void> require_overruling(Execution& execution, const std::string& regulator,
                                              const std::set<std::string>& parties);

}  // namespace circula::ledger
