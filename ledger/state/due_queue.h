// Chooses the deadlines that a block processes: the oldest, up to its limit. From rules 4, each lane that got less than
// its share of those then catches up. A lane is an owner's deadlines, or those of one kind of subject that have no owner.
//
// Invariants: 1. the deadlines of a lane run in order; 2. the choice depends only on the subjects, not on how a node
// obtained them.
#pragma once

#include <vector>

#include "ledger/state/registry.h"

namespace circula::ledger {

// `previous` are the rules of the block before. The upgrade to rules 4 gives the stored deadlines their owners.
// Throws StorageFault.
[[nodiscard]] Result<std::vector<DueRow>> take_deadlines(const State& state, BlockState& block,
                                                         const Rules& previous, const Rules& rules,
                                                         std::uint64_t time_ms);

}  // namespace circula::ledger
