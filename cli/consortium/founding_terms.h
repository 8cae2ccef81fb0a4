// The parts of a genesis that name no member: its origin, clock, rules, parameters and calendar.
#pragma once

#include "cli/shell/command.h"
#include "ledger/format/genesis.pb.h"

namespace circula::cli {

// `arguments` are those of `circula genesis assemble`.
[[nodiscard]] Result<void> add_founding_terms(const Arguments& arguments, ledger::proto::Genesis& genesis);

}  // namespace circula::cli
