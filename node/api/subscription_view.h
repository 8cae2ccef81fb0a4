// Indexes the contracts that are sold by the month, from which ledger/trade/renewal.h derives subscriptions.
//
// Rows, after 'w'
//   0 || buyer || 0 || listing || u64be(entry that signed it) || contract     nothing
//   1 || buyer || 0 || u64be(paid until) || contract                          nothing; the state decides if it still holds
//
// Thread rule: as in node/views/view.h.
#pragma once

#include "ledger/trade/monthly_contracts.h"
#include "ledger/values/calendar.h"
#include "node/api/backend.h"
#include "node/views/follower.h"

namespace circula::node::api {

[[nodiscard]] std::unique_ptr<views::View> subscription_view(const Backend& backend);

// Both list the newest 120. The second holds the views during each call, so its caller must not hold them.
[[nodiscard]] ledger::MonthlyContracts monthly_contracts(const ledger::WriteBehind& rows);
[[nodiscard]] ledger::MonthlyContracts monthly_contracts(views::Follower& followed);

// All of a buyer, for any listing.
[[nodiscard]] ledger::Result<std::vector<ledger::ShortId>> monthly_contracts_of(
    const ledger::WriteBehind& rows, const std::string& buyer);

// The first 200 contracts with which a buyer's subscriptions may end in this period.
[[nodiscard]] ledger::Result<std::vector<ledger::ShortId>> contracts_ending(const ledger::WriteBehind& rows,
                                                                            const std::string& buyer,
                                                                            ledger::Period period);

}  // namespace circula::node::api
