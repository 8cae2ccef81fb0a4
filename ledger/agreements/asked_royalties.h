// What is made by licence owes the titles that it is made of: its agreement pays the royalty that each licence asks for (I17).
//
// An agreement that could underpay is rejected instead of adjusted, so that statements follow from the signed terms.
#pragma once

#include <string>

#include "ledger/revenue/revenue_agreement.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

// Both lists of steps pay the royalties on the gross: E_ROYALTY_BELOW. Product version 0 is the newest.
[[nodiscard]] Result<void> check_asked_royalties(Execution& execution, const ShortId& product,
                                                 const RevenueAgreement& agreement, const std::string& field,
                                                 std::uint32_t product_version = 0);
// The same for the agreement version in force at a time, if there is one. Does nothing before rules 3.
[[nodiscard]] Result<void> check_royalties_at(Execution& execution, const ShortId& product,
                                              std::uint32_t product_version, std::int64_t time_s,
                                              const std::string& field);

}  // namespace circula::ledger
