// The state of a deal, licence, listing or sharing request now, which its stored status does not tell: that changes neither
// when a term ends, nor with a dispute, a refund or a price cap. Clients render it (docs/reference/api.md, "Subjects").
#pragma once

#include <boost/json/object.hpp>

#include "ledger/trade/contract.pb.h"
#include "ledger/trade/lending.pb.h"
#include "ledger/values/calendar.h"
#include "node/api/backend.h"

namespace circula::node::api {

// "upcoming", "active", "expired" or "terminated".
[[nodiscard]] std::string_view licence_standing(const ledger::proto::LicenceState& licence,
                                                ledger::Seconds now_s);
// The title, licensee, terms and end of a licence that holders granted directly.
[[nodiscard]] ledger::proto::LicenceState as_licence(const ledger::proto::GrantState& grant);

// Adds `standing` and, for a contract, `deal`. REQUIRES: the view has the subject's `fields`.
void put_standing(boost::json::object& view, const Backend& backend, const ledger::SubjectKey& key,
                  const ledger::Subject& subject);

}  // namespace circula::node::api
