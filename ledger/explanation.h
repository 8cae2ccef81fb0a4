// Derives the consequences of a dry run's records from the state before and after each one. A rule fault here loses
// consequences, and does not change the predicted outcome. Thread rule: that of the dry run.
#pragma once

#include <span>

#include "ledger/ledger.h"

namespace circula::ledger {

// Commits the execution of a record that has succeeded, and sets its hazards, and its consequences in the order of their kinds.
void commit_explained(BlockState& state, const LogIndex& index, const MonthlyContracts& monthly,
                      Execution& execution, DryRun& run);

// After the last record: removes the next steps that a later record has taken.
void drop_taken_steps(BlockState& state, const ChainContext& chain, std::span<DryRun> runs);

}  // namespace circula::ledger
