// Amounts as people read and type them: "9,000,000.00 CNY". Files and JSON have minor units.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "ledger/values/amount_text.h"
#include "ledger/values/outcome.h"

namespace circula::cli {

using ledger::amount_text;

// Minor units of an amount in major units: "6000", "6000.5", "6,000.50", each also with the currency behind it.
// E_USAGE for more decimal places than the currency has, for another currency, and for 0 unless that is allowed.
// `added_decimals` are those of a currency that the chain has added; E_CURRENCY for any other unknown currency.
[[nodiscard]] ledger::Result<std::int64_t> parse_amount(std::string_view text, std::string_view currency,
                                                        bool allows_zero = false,
                                                        std::optional<unsigned> added_decimals = {});

}  // namespace circula::cli
