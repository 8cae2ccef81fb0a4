// A genesis as founders read it before they sign, decoded from the bytes.
#pragma once

#include <string>

#include "ledger/format/genesis.h"

namespace circula::cli {

// All that is agreed, in sentences on one screen: who runs nodes and how many of them may fail, who keeps the
// money, holidays and limits, what can be changed later, and the fingerprint to compare.
[[nodiscard]] std::string genesis_summary(const ledger::Genesis& genesis, std::size_t width);
// Every field with its value, keys in hex.
[[nodiscard]] std::string genesis_details(const ledger::Genesis& genesis, std::size_t width);

}  // namespace circula::cli
