// The standard terms of a subscription (docs/reference/folders.md, "Standard terms"). The web UI drafts the same.
#pragma once

#include "cli/shell/command.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

struct SubscriptionMonths {
  std::uint64_t total = 1, snapshot = 1, period = 1;
};
// Reads --months, --snapshot-months and --period-months. E_USAGE.
[[nodiscard]] Result<SubscriptionMonths> subscription_months(const Arguments& arguments);

struct SubscriptionPeriod {
  std::int64_t amount_minor = 0;
  ledger::Seconds end = 0, due = 0;  // exclusive
};
// The snapshot costs the rest of the total.
[[nodiscard]] std::vector<SubscriptionPeriod> subscription_periods(const SubscriptionMonths& months,
                                                                   std::int64_t total_minor,
                                                                   ledger::Seconds order_end,
                                                                   ledger::Seconds now);

}  // namespace circula::cli
