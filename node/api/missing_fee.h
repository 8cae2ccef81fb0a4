// The hazard `missing_fee`. An exchange's fee is a setting of the node, so the ledger's own hazards cannot know it.
#pragma once

#include "ledger/hazards/hazard.h"
#include "node/api/access.h"
#include "node/api/api.h"

namespace circula::node::api {

// If the last of these records of an envelope opens a listing whose sales would not pay its exchange's fee.
[[nodiscard]] std::optional<ledger::Hazard> missing_fee(const Backend& backend, const Caller& caller,
                                                        const ApiOptions& options,
                                                        std::span<const ledger::SignedRecord> records);

}  // namespace circula::node::api
