// Shrinks and prints the sequence that led to a violation.
#pragma once

#include <string>

#include "tests/adversary/checked_chain.h"

namespace circula::ledger::testing {

// Leaves the chain with a subsequence of its steps that still causes this kind of violation, and from which no single
// step can be removed.
void shrink(CheckedChain& chain, const std::string& kind);

// Two lines for each step, then the violation. "#3" is the object that step 3 created.
[[nodiscard]] std::string describe(const CheckedChain& chain, const std::string& kind);

}  // namespace circula::ledger::testing
