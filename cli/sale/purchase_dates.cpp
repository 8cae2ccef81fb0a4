#include "cli/sale/purchase_dates.h"

#include <re2/re2.h>
#include <algorithm>

#include "cli/records/contract_defaults.h"
#include "cli/shell/end_option.h"
#include "client/text/end_text.h"
#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "ledger/trade/contract_terms.h"
#include "ledger/trade/hold.h"
#include "ledger/trade/subscription.h"

namespace circula::cli {

using ledger::end_of_day_after;
using ledger::Seconds;

int count_months(const ledger::Period& months) {
  const ledger::CivilDate start = ledger::civil_date(ledger::day_of(months.from)),
                          end = ledger::civil_date(ledger::day_of(months.to));
  return (end.year - start.year) * 12 + static_cast<int>(end.month) - static_cast<int>(start.month);
}

Result<ledger::Period> typed_months(const std::string& text, Seconds now) {
  static const RE2 form(R"((\d{4}-\d\d)(?:\.\.(\d{4}-\d\d))?)");
  std::string from, to;
  RE2::FullMatch(text, form, &from, &to);
  const auto first = ledger::parse_period(from), last = ledger::parse_period(to.empty() ? from : to);
  if (!first || !last || last->from < first->from)
    return error(
        Code::E_USAGE,
        UserMessage("--monthly must have the form 2026-03 or 2026-03..2026-05, not {}", quoted_text(text)));
  if (first->to <= now)
    return error(Code::E_USAGE, UserMessage("--monthly starts in {}, which has ended; start in {} or later",
                                            from, ledger::month_key(now)));
  const ledger::Period months{first->from, last->to};
  if (count_months(months) > ledger::kMilestonesMax)
    return error(Code::E_USAGE, UserMessage("--monthly can name at most {} months", ledger::kMilestonesMax));
  return months;
}

Seconds order_end(Seconds now) { return end_of_day_after(now, contract_default<int>("/order_days")); }

Result<ContractDates> contract_dates(const Arguments& arguments, Seconds order_end, Seconds now,
                                     Seconds last_period_due, std::uint32_t api_months) {
  Seconds earliest_end = end_of_day_after(now, 1);
  Seconds end = order_end + (contract_default<int>("/licence_days") - contract_default<int>("/order_days")) *
                                ledger::kSecondsPerDay;
  if (arguments.has("monthly")) {
    CIRCULA_TRY(const auto months, typed_months(arguments.text("monthly"), now));
    earliest_end = end = months.to;
  }
  if (api_months != 0)
    end = ledger::same_day_months_later(
        order_end - contract_default<int>("/order_days") * ledger::kSecondsPerDay, api_months);
  if (last_period_due != 0) {
    earliest_end = last_period_due;
    end = last_period_due + contract_default<int>("/subscription/licence_days") * ledger::kSecondsPerDay;
  }
  if (arguments.has("through")) {
    const auto typed = end_after(arguments.text("through"));
    if (!typed || *typed < earliest_end)
      return error(Code::E_USAGE,
                   UserMessage("--through must be a day no earlier than {}, not {}",
                               last_valid_text(earliest_end), quoted_text(arguments.text("through"))));
    end = *typed;
  }
  return ContractDates{end, std::min(order_end, end - ledger::kSecondsPerDay)};
}

Seconds hold_end(Seconds latest_due, std::int64_t acceptance_days, Seconds now) {
  return end_of_day_after(std::max(latest_due - 1, now), acceptance_days + ledger::kHoldSlackDays);
}

}  // namespace circula::cli
