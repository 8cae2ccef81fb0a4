// Conflicts of interest, as far as the declared parents show them (I27).
#pragma once

#include <string>

#include "ledger/state/execution.h"

namespace circula::ledger {

// True for the same organisation, a parent and its subsidiary, and two subsidiaries of one parent.
[[nodiscard]] bool are_affiliated(Execution& execution, const std::string& one, const std::string& other);
// E_RELATED if they are.
[[nodiscard]] Result<void> check_unaffiliated(Execution& execution, const std::string& neutral,
                                              const std::string& party, const std::string& field);
// The same for decisions about titles. Before rules 4, it lets two subsidiaries of one parent pass.
[[nodiscard]] Result<void> check_unrelated(Execution& execution, const std::string& registrar,
                                           const std::string& party, const std::string& field);

}  // namespace circula::ledger
