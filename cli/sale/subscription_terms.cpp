#include "cli/sale/subscription_terms.h"

#include "cli/records/contract_defaults.h"
#include "crypto/try.h"
#include "ledger/trade/contract_terms.h"

namespace circula::cli {
namespace {

constexpr std::uint64_t kSubscribedMonthsMax = 1200;

ledger::Seconds months_after(ledger::Seconds day, std::uint64_t months) {
  ledger::CivilDate date = ledger::civil_date(ledger::day_of(day));
  const std::uint64_t since_january = date.month - 1 + months;
  date.year += static_cast<std::int32_t>(since_january / 12);
  date.month = static_cast<std::uint32_t>(since_january % 12) + 1;
  while (date.day > 28 && !ledger::is_valid(date)) --date.day;
  return ledger::start_of_day(ledger::day_number(date));
}

}  // namespace

Result<SubscriptionMonths> subscription_months(const Arguments& arguments) {
  SubscriptionMonths months;
  CIRCULA_TRY(months.total, arguments.number("months"));
  CIRCULA_TRY(months.period, arguments.number("period-months", 1));
  CIRCULA_TRY(months.snapshot, arguments.number("snapshot-months", months.period));
  if (months.period == 0 || months.snapshot < months.period)
    return error(Code::E_USAGE,
                 "--period-months must be at least 1, and --snapshot-months at least one period");
  if (months.total < months.snapshot || months.total > kSubscribedMonthsMax)
    return error(Code::E_USAGE, UserMessage("--months includes the snapshot, so it must be {} to {}",
                                            months.snapshot, kSubscribedMonthsMax));
  if (months.total - months.snapshot > months.period * (ledger::kMilestonesMax - 1))
    return error(Code::E_USAGE,
                 UserMessage("a contract can have at most {} periods; order fewer --months, or choose "
                             "longer --period-months",
                             ledger::kMilestonesMax - 1));
  return months;
}

std::vector<SubscriptionPeriod> subscription_periods(const SubscriptionMonths& months,
                                                     std::int64_t total_minor, ledger::Seconds order_end,
                                                     ledger::Seconds now) {
  const ledger::Seconds start =
      std::min(order_end - contract_default<int>("/order_days") * ledger::kSecondsPerDay,
               ledger::start_of_day(ledger::day_of(now) + 1));
  const auto all = static_cast<std::int64_t>(months.total);
  std::vector<SubscriptionPeriod> periods;
  for (std::uint64_t done = 0; months.snapshot + done < months.total;) {
    const auto length =
        static_cast<std::int64_t>(std::min(months.period, months.total - months.snapshot - done));
    const ledger::Seconds end = months_after(start, done += length);
    periods.push_back({total_minor / all * length + total_minor % all * length / all, end,
                       end + contract_default<int>("/subscription/cure_days") * ledger::kSecondsPerDay});
  }
  return periods;
}

}  // namespace circula::cli
