// The web UI as the site serves it (docs/reference/portal.md, "Pages").
#pragma once

#include "node/http/http_server.h"
#include "services/portal/config.h"

namespace circula::cli::portal {

// `config` outlives the server.
[[nodiscard]] Result<void> add_web_pages(node::HttpOptions& options, const Config& config,
                                         const std::string& policy_path);

}  // namespace circula::cli::portal
