// GET /v1/tasks: the waits that only the portal knows, in the shape of the node's (docs/reference/portal.md, "Tasks").
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

[[nodiscard]] std::vector<PortalRoute> own_task_routes();

}  // namespace circula::cli::portal
