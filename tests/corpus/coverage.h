// Which behaviour of one rules version a chain exercises.
//
// A case is a line of text. The required cases follow from the ledger's tables: "record PAYOUT 1", "code E_FUNDS",
// "due hold expires", "effect ...", "block recovery", "upgrade", and each operation of a record type. Finer cases guide
// circula-corpus in choosing chains: each check that rejects a record type, each field of a body or an effect, and amounts that were rounded.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "ledger/ledger.h"

namespace circula::corpus {

using Cases = std::set<std::string>;

// The cases of the block that `ledger` has just executed, under the rules that are now in force.
[[nodiscard]] Cases cases_of(const ledger::Ledger& ledger, const ledger::Block& block,
                             const ledger::ExecutedBlock& executed);
[[nodiscard]] Cases cases_of_genesis(const ledger::Ledger& ledger);

// Everything that can appear in a log under these rules.
[[nodiscard]] Cases required_cases(const ledger::Rules& rules);
// The outcome codes, effects and deadlines that these rules never produce, as cases.
[[nodiscard]] Cases impossible_cases(const ledger::Rules& rules);

}  // namespace circula::corpus
