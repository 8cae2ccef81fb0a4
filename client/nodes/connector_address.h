// The forms of a connector's address. It uses HTTPS, except on loopback.
#pragma once

#include <optional>
#include <string>

#include "client/result.h"

namespace circula::cli::connector {

// The path of a contact URL that names a connector.
inline constexpr std::string_view kContactPath = "/circula-connector";

// The origin of an address, with or without kContactPath. E_USAGE.
[[nodiscard]] Result<std::string> connector_origin(std::string_view address);

// A delivery's provider_process, "connector:HOST:PORT". E_CONFIG if the ledger cannot store the host.
[[nodiscard]] Result<std::string> process_of_origin(const std::string& origin);
[[nodiscard]] std::optional<std::string> origin_in_process(std::string_view process);

}  // namespace circula::cli::connector
