// The payouts that a settlement bank has downloaded for payment (docs/reference/portal.md, "Payment runs").
//
// Invariant: a payout enters at most one run. No row is ever deleted, and a restore repeats the runs in closures.log.
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

inline constexpr std::string_view kClosedRun = "payment_run";

[[nodiscard]] std::vector<PortalRoute> payment_run_routes();
// Takes the closure of a run.
void store_payment_run(Sql& sql, const boost::json::object& run);
// For every restored store, because even an unbroken list of closures can be a copy that lacks the last runs.
void note_lost_payment_runs(Sql& sql);

}  // namespace circula::cli::portal
