// The milestones of a subscription (docs/reference/folders.md, "Standard terms"). Purchases under a standing offer get
// them from this file, so a change needs a new rules version.
#pragma once

#include <vector>

#include "ledger/values/calendar.h"

namespace circula::ledger {

struct SubscriptionMonths {
  std::uint64_t total = 1, snapshot = 1, period = 1;
};
// REQUIRES: 1 <= period <= snapshot <= total < 2^32.
[[nodiscard]] bool fits_one_contract(const SubscriptionMonths& months);

struct SubscriptionPeriod {
  std::int64_t amount_minor = 0;
  Seconds end = 0, due = 0;  // exclusive
};
// The periods of updates from the day `start`. The snapshot costs the rest of the total.
[[nodiscard]] std::vector<SubscriptionPeriod> subscription_periods(const SubscriptionMonths& months,
                                                                   std::int64_t total_minor, Seconds start,
                                                                   std::int64_t cure_days);

// The last day of a month that is too short.
[[nodiscard]] Seconds same_day_months_later(Seconds day, std::uint64_t months);

// The exclusive end of the day that lies `days` after the day of `time`.
[[nodiscard]] inline Seconds end_of_day_after(Seconds time, std::int64_t days) {
  return start_of_day(day_of(time) + 1) + days * kSecondsPerDay;
}

}  // namespace circula::ledger
