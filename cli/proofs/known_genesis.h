// Genesis and the recoveries that a user accepted: what everything about members is checked against.
#pragma once

#include "cli/shell/shell.h"
#include "ledger/format/genesis.h"
#include "ledger/format/recovery.h"

namespace circula::cli {

// Of --genesis, else of the context. E_USAGE without either.
[[nodiscard]] Result<ledger::Genesis> known_genesis(Shell& shell, const Arguments& arguments);
// Of the files of --recovery.
[[nodiscard]] Result<ledger::AcceptedRecoveries> read_recoveries(const ledger::Genesis& genesis,
                                                                 const Arguments& arguments);

}  // namespace circula::cli
