// The standard terms of a subscription (docs/reference/folders.md, "Standard terms"). The web UI drafts the same.
#pragma once

#include "cli/shell/command.h"
#include "ledger/trade/subscription.h"

namespace circula::cli {

// Reads --months, --snapshot-months and --period-months. E_USAGE.
[[nodiscard]] Result<ledger::SubscriptionMonths> subscription_months(const Arguments& arguments);

// The periods of an order that was placed at `ordered`, and is open until `order_end`.
[[nodiscard]] std::vector<ledger::SubscriptionPeriod> ordered_periods(
    const ledger::SubscriptionMonths& months, std::int64_t total_minor, ledger::Seconds ordered,
    ledger::Seconds order_end, ledger::Seconds now);

}  // namespace circula::cli
