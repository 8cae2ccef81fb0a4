// Amounts as people read and type them: "9,000,000.00 CNY". Files and JSON have minor units.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "ledger/values/amount_text.h"
#include "ledger/values/outcome.h"

namespace circula::cli {

using ledger::amount_text;

// Minor units of "9000000", "9000000.00", "9,000,000.00", each also with the currency behind it. E_USAGE for what
// can be read in two ways, such as "1.234" and "1,5", for another currency, and for 0 unless that is allowed.
[[nodiscard]] ledger::Result<std::int64_t> parse_amount(std::string_view text, std::string_view currency,
                                                        bool allows_zero = false);

}  // namespace circula::cli
