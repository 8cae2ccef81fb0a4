// Reads pledged/<title>, whose value and effects are all the complete list of open pledges.
#pragma once

#include <boost/json/fwd.hpp>

#include "cli/display/subject_words.h"
#include "ledger/assets/pledged_shares.pb.h"
#include "ledger/pledges/pledge.pb.h"
#include "ledger/proof/bundle.h"

namespace circula::cli {

// As of the bundle's cutoff. A subject that is absent has never existed. E_PROOF for a malformed list.
[[nodiscard]] ledger::Result<ledger::proto::PledgedState> proven_pledges(const ledger::BundleFacts& facts);

// Returns the list as text, and adds it to `answer`.
[[nodiscard]] std::string add_pledges(const ledger::proto::PledgedState& listed, const NameOf& name_of,
                                      boost::json::object& answer);

}  // namespace circula::cli
