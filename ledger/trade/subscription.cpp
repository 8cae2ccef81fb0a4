#include "ledger/trade/subscription.h"

#include <algorithm>

#include "ledger/trade/contract_terms.h"

namespace circula::ledger {

Seconds same_day_months_later(Seconds day, std::uint64_t months) {
  CivilDate date = civil_date(day_of(day));
  const std::uint64_t since_january = date.month - 1 + months;
  date.year += static_cast<std::int32_t>(since_january / 12);
  date.month = static_cast<std::uint32_t>(since_january % 12) + 1;
  while (date.day > 28 && !is_valid(date)) --date.day;
  return start_of_day(day_number(date));
}

bool fits_one_contract(const SubscriptionMonths& months) {
  return months.total - months.snapshot <= months.period * (kMilestonesMax - 1);
}

std::vector<SubscriptionPeriod> subscription_periods(const SubscriptionMonths& months,
                                                     std::int64_t total_minor, Seconds start,
                                                     std::int64_t cure_days) {
  const auto all = static_cast<std::int64_t>(months.total);
  std::vector<SubscriptionPeriod> periods;
  for (std::uint64_t done = 0; months.snapshot + done < months.total;) {
    const auto length =
        static_cast<std::int64_t>(std::min(months.period, months.total - months.snapshot - done));
    const Seconds end = same_day_months_later(start, done += length);
    periods.push_back({total_minor / all * length + total_minor % all * length / all, end,
                       end + cure_days * kSecondsPerDay});
  }
  return periods;
}

}  // namespace circula::ledger
