#include "ledger/money/payout_limit.h"

#include <algorithm>
#include <numeric>

#include "ledger/money/account.h"
#include "ledger/money/payout_request.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {
namespace {

constexpr std::uint64_t kHourMs = 3'600'000;
constexpr std::uint64_t kHoursOfADay = 24;
constexpr std::int64_t kSumMax = 1'000 * kAmountMax;  // more is above every limit

std::int64_t sum_of(std::int64_t left_minor, std::int64_t right_minor) {
  return std::min(left_minor, kSumMax - right_minor) + right_minor;
}

// Of the last 24 hours and the rest of the hour in which they began.
proto::PayoutSumsState sums_of_a_day(Execution& execution, const std::string& payee,
                                     const std::string& currency) {
  auto state = execution.read<proto::PayoutSumsState>(payout_sums_key(payee, currency))
                   .value_or(proto::PayoutSumsState());
  const std::uint64_t hour = execution.time_ms() / kHourMs;
  auto& sums = *state.mutable_sums();
  sums.erase(std::remove_if(sums.begin(), sums.end(),
                            [&](const proto::PayoutSum& sum) { return sum.hour() + kHoursOfADay < hour; }),
             sums.end());
  return state;
}

}  // namespace

std::int64_t payouts_of_a_day(Execution& execution, const std::string& payee, const std::string& currency) {
  const proto::PayoutSumsState day = sums_of_a_day(execution, payee, currency);
  return std::accumulate(day.sums().begin(), day.sums().end(), std::int64_t{0},
                         [](std::int64_t sum_minor, const proto::PayoutSum& sum) {
                           return sum_of(sum_minor, sum.amount_minor());
                         });
}

Result<void> require_finance_for_order(Execution& execution, const proto::PayoutOrder& order) {
  if (!execution.rules().has(Feature::kDailyPayoutThreshold))
    return require_finance(execution, order.payee(), order.amount_minor(), "order.payee");
  const std::int64_t before_minor = payouts_of_a_day(execution, order.payee(), order.currency());
  auto signed_by =
      require_finance(execution, order.payee(), sum_of(before_minor, order.amount_minor()), "order.payee");
  // A stranger is not told.
  if (signed_by || before_minor == 0 || !execution.has_signed(order.payee(), kFinance)) return signed_by;
  return error(signed_by.error().code,
               UserMessage("{}; payouts of {} in the last 24 hours count towards the limit",
                           signed_by.error().detail, amount_text(before_minor, order.currency())),
               signed_by.error().field);
}

void count_order(Execution& execution, const proto::PayoutOrder& order) {
  proto::PayoutSumsState day = sums_of_a_day(execution, order.payee(), order.currency());
  const std::uint64_t hour = execution.time_ms() / kHourMs;
  if (day.sums().empty() || day.sums().rbegin()->hour() != hour) day.add_sums()->set_hour(hour);
  proto::PayoutSum& last = *day.mutable_sums()->rbegin();
  last.set_amount_minor(sum_of(last.amount_minor(), order.amount_minor()));
  execution.change(payout_sums_key(order.payee(), order.currency()), kEffectPayoutsSummed, day, day);
}

}  // namespace circula::ledger
