// Which chain an auditor trusts. An export, a node and a directory each bring their own genesis, and anybody can found a
// chain with the same name.
#pragma once

#include <string>

#include "cli/shell/shell.h"
#include "ledger/format/genesis_file.h"

namespace circula::cli {

[[nodiscard]] Result<ledger::GenesisFile> read_genesis(const std::string& path);

// E_CHAIN unless the chain in `place` is the one that --genesis names, or else the one that the home and the trust policy
// name. Returns false if none of them names a chain.
[[nodiscard]] Result<bool> is_trusted_chain(Shell& shell, const Arguments& arguments,
                                            const ledger::GenesisFile& audited, const std::string& place);

// False if the home is merely the default context, which `up` selects by itself.
[[nodiscard]] Result<bool> has_chosen_home(Shell& shell);

}  // namespace circula::cli
