// Amounts that people type for a deal which is on the ledger already: it says in which currency they are.
#pragma once

#include <cstdint>
#include <string>

#include "cli/client/names.h"

namespace circula::cli {

// Minor units of "6000.00" or "6000 CNY" in the currency of a contract, an order, a listing or an event. A
// whole number alone is refused: a node that names another currency would move its decimal point.
[[nodiscard]] Result<std::uint64_t> amount_of_deal(Names& names, const std::string& deal,
                                                   const std::string& text, bool allows_zero = false);

}  // namespace circula::cli
