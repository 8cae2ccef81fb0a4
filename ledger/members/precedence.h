// Keeps a regulator from repeating or bypassing a decision that a superior has overruled. Since rules 3.
#pragma once

#include "ledger/state/execution.h"

namespace circula::ledger {

// Call when a record reverses the regulator's decision about `subject`. Does nothing unless a superior signed instead.
void mark_reversal(Execution& execution, const std::string& regulator, const SubjectKey& subject);
// E_SCOPE if a superior has reversed the author's decision about `subject`.
[[nodiscard]] Result<void> check_not_reversed(Execution& execution, const SubjectKey& subject);

// E_SCOPE unless the author regulates the owner, could suspend it, and could lift its current suspension.
[[nodiscard]] Result<void> check_may_dispossess(Execution& execution, const std::string& owner,
                                                const std::string& field);

}  // namespace circula::ledger
