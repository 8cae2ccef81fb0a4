// Ends the access to an API that is sold by the month with the months that were delivered. An offer has one licence term
// for every quantity, so the licence cannot. No rule depends on this.
#pragma once

#include "ledger/trade/milestone.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

inline constexpr std::uint32_t kMonthDaysMax = 31;
inline constexpr std::uint32_t kPaidMonthsLicenceDays = 410;

// Whether purchases with a licence of this length have the limit. A contract does not store its offer's terms, so only the
// length distinguishes it from one that bought a whole term. Longer offers take a multiple of 31 days, which leaves a
// licence of whole years whole.
[[nodiscard]] constexpr bool ends_with_paid_months(std::int64_t licence_days) {
  return licence_days == kPaidMonthsLicenceDays ||
         (licence_days > kPaidMonthsLicenceDays && licence_days % kMonthDaysMax == 0);
}

// The exclusive end of the months delivered without a gap, which is their start if there is none. Nothing if the contract
// has no such limit. The months of a renewal start at `from_s`.
[[nodiscard]] std::optional<Seconds> paid_until(Execution& execution, const LiveContract& contract,
                                                Seconds from_s = 0);

}  // namespace circula::ledger
