// Ends the access to an API that is sold by the month with the months that were delivered. An offer has one licence term
// for every quantity, so the licence cannot. No rule depends on this.
#pragma once

#include "ledger/trade/milestone.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

inline constexpr std::uint32_t kMonthDaysMax = 31;
// A purchase with a licence of at least this length has the limit. A contract does not store its offer's terms, so the
// length is all that distinguishes it from the purchases of a whole year that releases before 0.6.0 offered.
inline constexpr std::uint32_t kPaidMonthsLicenceDays = 410;

// The exclusive end of the months delivered without a gap, which is their start if there is none. Nothing if the contract
// has no such limit.
[[nodiscard]] std::optional<Seconds> paid_until(Execution& execution, const LiveContract& contract);

}  // namespace circula::ledger
