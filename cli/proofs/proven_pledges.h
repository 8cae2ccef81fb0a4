// Reads pledged/<title>, whose value and effects are all the complete list of open pledges.
#pragma once

#include "ledger/pledges/pledge.pb.h"
#include "ledger/proof/bundle.h"

namespace circula::cli {

// Both return E_PROOF for a malformed list.
[[nodiscard]] ledger::Result<ledger::proto::PledgedState> pledges_after(const ledger::HistoryRow& event);
// As of the bundle's cutoff. A subject that is absent has never existed.
[[nodiscard]] ledger::Result<ledger::proto::PledgedState> proven_pledges(const ledger::BundleFacts& facts);

}  // namespace circula::cli
