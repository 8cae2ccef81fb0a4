// The mandates under which a hosting exchange delivers for a seller. The ledger checks the choice again.
#pragma once

#include "ledger/controls/mandate.pb.h"
#include "services/connector/deal.h"

namespace circula::cli::connector {

using Mandates = std::map<std::string, ledger::proto::MandateState>;  // by id

// One of `seller` and `agent` can be empty, to match all.
[[nodiscard]] Result<Mandates> delivery_mandates(NodeClient& client, const std::string& seller,
                                                 const std::string& agent = {});
// The id of one that covers the contract. E_DELEGATION.
[[nodiscard]] Result<std::string> mandate_for(const Mandates& mandates, const Deal& deal,
                                              ledger::Seconds now_s);

}  // namespace circula::cli::connector
