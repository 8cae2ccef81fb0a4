// Unit prices, in millionths of a minor unit: 70000 of CNY is "0.0007 CNY".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "ledger/values/outcome.h"

namespace circula::ledger {

// With at least the currency's decimal places.
[[nodiscard]] std::string unit_price_text(std::int64_t micros, std::string_view currency);

// Reads "0.0007" or "0.0007 CNY" exactly. E_USAGE, or E_CURRENCY for an unknown currency.
[[nodiscard]] Result<std::int64_t> parse_unit_price(std::string_view text, std::string_view currency);

}  // namespace circula::ledger
