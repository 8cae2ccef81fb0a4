// The part of `circula buy` that uses a standing offer: one record, and then the data or an API key.
#pragma once

#include "cli/sale/sale_run.h"

namespace circula::cli {

struct OfferedPurchase {
  RecordInput record;
  std::int64_t total_minor = 0;
};

// Adds the purchase to the run's review. Empty if the listing has no offer that these options and this buyer can use, so
// that it needs a purchase order.
[[nodiscard]] Result<std::optional<OfferedPurchase>> plan_offered_purchase(
    SaleRun& run, const Arguments& arguments, const LedgerObject<ledger::proto::ListingState>& listing);

// Adds a warning to the review if the exchange, which may host the data, would also decide a dispute about it.
void plan_judging_host(SaleRun& run, const std::string& exchange, const std::string& forum);

// Runs `download` or `token` for a new contract, and returns its answer. The purchase stands if that fails, so a failure
// is only a warning.
[[nodiscard]] std::optional<Shell::Answer> obtain_purchase(Shell& shell, const std::string& contract,
                                                           bool has_files, const std::string& output);

}  // namespace circula::cli
