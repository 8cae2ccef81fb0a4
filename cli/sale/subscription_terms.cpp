#include "cli/sale/subscription_terms.h"

#include "cli/records/contract_defaults.h"
#include "crypto/try.h"
#include "ledger/trade/contract_terms.h"

namespace circula::cli {
namespace {

constexpr std::uint64_t kSubscribedMonthsMax = 1200;

}  // namespace

Result<ledger::SubscriptionMonths> subscription_months(const Arguments& arguments) {
  ledger::SubscriptionMonths months;
  CIRCULA_TRY(months.total, arguments.number("months"));
  CIRCULA_TRY(months.period, arguments.number("period-months", 1));
  CIRCULA_TRY(months.snapshot, arguments.number("snapshot-months", months.period));
  if (months.period == 0 || months.snapshot < months.period)
    return error(Code::E_USAGE,
                 "--period-months must be at least 1, and --snapshot-months at least one period");
  if (months.total < months.snapshot || months.total > kSubscribedMonthsMax)
    return error(Code::E_USAGE, UserMessage("--months includes the snapshot, so it must be {} to {}",
                                            months.snapshot, kSubscribedMonthsMax));
  if (!ledger::fits_one_contract(months))
    return error(Code::E_USAGE,
                 UserMessage("a contract can have at most {} periods; order fewer --months, or choose "
                             "longer --period-months",
                             ledger::kMilestonesMax - 1));
  return months;
}

std::vector<ledger::SubscriptionPeriod> ordered_periods(const ledger::SubscriptionMonths& months,
                                                        std::int64_t total_minor, ledger::Seconds ordered,
                                                        ledger::Seconds order_end, ledger::Seconds now) {
  const ledger::Seconds start =
      std::max(ledger::end_of_day_after(ordered, 0),
               std::min(order_end - contract_default<int>("/order_days") * ledger::kSecondsPerDay,
                        ledger::end_of_day_after(now, 0)));
  return ledger::subscription_periods(months, total_minor, start,
                                      contract_default("/subscription/cure_days"));
}

}  // namespace circula::cli
