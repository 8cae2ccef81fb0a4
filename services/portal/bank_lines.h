// The statement lines that a settlement bank's finance staff share. The ledger has neither a payer's name nor the text of a
// bank reference, and nothing about money without an owner.
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

[[nodiscard]] std::vector<PortalRoute> bank_line_routes();

}  // namespace circula::cli::portal
