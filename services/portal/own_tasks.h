// GET /v1/tasks: the waits that only the portal knows, in the shape of the node's (docs/reference/portal.md, "Tasks").
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

// Tells the organisation, once, of each late task that it must do or waits for.
[[nodiscard]] Result<void> announce_late_tasks(Site& site, const std::string& oid);

[[nodiscard]] std::vector<PortalRoute> own_task_routes();

}  // namespace circula::cli::portal
