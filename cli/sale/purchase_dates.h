// The dates of `circula buy`. A contract's dates follow from its order, so that every run drafts the same contract.
// All ends are exclusive.
#pragma once

#include "cli/shell/command.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

[[nodiscard]] ledger::Seconds order_end(ledger::Seconds now);

struct ContractDates {
  ledger::Seconds licence_end = 0;
  ledger::Seconds delivery_due = 0;  // without --monthly
};
// Reads --through and --monthly. E_USAGE for dates that the ledger would refuse only after the order has been placed.
// `last_period_due` is 0 without a subscription, and `api_months` unless an API is sold by the month.
[[nodiscard]] Result<ContractDates> contract_dates(const Arguments& arguments, ledger::Seconds order_end,
                                                   ledger::Seconds now, ledger::Seconds last_period_due = 0,
                                                   std::uint32_t api_months = 0);

// The end of the first day on which the ledger lets a hold expire.
[[nodiscard]] ledger::Seconds hold_end(ledger::Seconds latest_due, std::int64_t acceptance_days,
                                       ledger::Seconds now);

// The value of --monthly. E_USAGE.
[[nodiscard]] Result<ledger::Period> typed_months(const std::string& text, ledger::Seconds now);
[[nodiscard]] int count_months(const ledger::Period& months);

}  // namespace circula::cli
