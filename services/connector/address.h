// Where a recipient finds the connector. A token and the data travel to that address, so it comes from proofs or from
// the user, and uses HTTPS except on loopback.
#pragma once

#include "client/nodes/connector_address.h"
#include "services/connector/deal.h"

namespace circula::cli::connector {

// By the latest delivery, or the contact URL of the listing or catalogue entry. E_USAGE without any.
[[nodiscard]] Result<std::string> find_connector(NodeClient& client, const Deal& deal);

}  // namespace circula::cli::connector
