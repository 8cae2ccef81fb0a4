// Typed amounts whose currency, or its number of decimal places, comes from the ledger.
#pragma once

#include <cstdint>
#include <string>

#include "client/nodes/names.h"

namespace circula::cli {

// parse_amount(), also for a currency that the chain has added.
[[nodiscard]] Result<std::uint64_t> amount_in_currency(Names& names, const std::string& currency,
                                                       const std::string& text, bool allows_zero = false);

// The currency of a contract, order, listing or other deal, as the node reports it.
[[nodiscard]] Result<std::string> currency_of_deal(Names& names, const std::string& deal);

// Minor units in the currency of a deal. A node that reported another currency would move the decimal point, so a
// home with a trust policy verifies the currency, unless the text has its code or all its decimal places.
[[nodiscard]] Result<std::uint64_t> amount_of_deal(Names& names, const std::string& deal,
                                                   const std::string& text, bool allows_zero = false);

// "60.00 CNY", or the minor units if the currency is not available.
[[nodiscard]] std::string minor_amount_text(std::uint64_t minor, const Result<std::string>& currency);

}  // namespace circula::cli
