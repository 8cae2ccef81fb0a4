// Where a recipient finds the connector. A token and the data travel to that address, so it comes from proofs or from
// the user, and uses HTTPS except on loopback.
#pragma once

#include "services/connector/deal.h"

namespace circula::cli::connector {

// The origin of an address, with or without kContactPath. E_USAGE.
[[nodiscard]] Result<std::string> connector_origin(std::string_view address);

// A delivery's provider_process, "connector:HOST:PORT". E_CONFIG if the ledger cannot store the host.
[[nodiscard]] Result<std::string> process_of_origin(const std::string& origin);
[[nodiscard]] std::optional<std::string> origin_in_process(std::string_view process);

// By the latest delivery, or the contact URL of the listing or catalogue entry. E_USAGE without any.
[[nodiscard]] Result<std::string> find_connector(NodeClient& client, const Deal& deal);

}  // namespace circula::cli::connector
