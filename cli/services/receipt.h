// What follows a download: its acknowledgement on the ledger, and the buyer's next step.
#pragma once

#include "cli/shell/shell.h"
#include "services/connector/deal.h"

namespace circula::cli::connector {

// Returns whether the ledger has the acknowledgement. The download has succeeded even if it has not.
bool acknowledge(Names& names, const Deal& deal, const crypto::PublicKey& key, std::uint32_t n);
// Empty unless the milestone awaits acceptance.
[[nodiscard]] std::string acceptance_advice(Shell& shell, const Deal& deal, std::uint32_t n);

}  // namespace circula::cli::connector
