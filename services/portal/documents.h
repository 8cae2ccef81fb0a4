// Uploading and opening documents (docs/reference/portal.md, "Documents").
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

[[nodiscard]] std::vector<PortalRoute> document_routes();

}  // namespace circula::cli::portal
