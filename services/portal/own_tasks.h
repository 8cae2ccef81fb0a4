// GET /v1/tasks: the waits that only the portal knows, in the shape of the node's (docs/reference/portal.md, "Tasks").
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

// Gives the actor a task and a notice, unless it has that task already. `object` is a subject's key, or empty.
void start_wait(Sql& sql, const std::string& action, const std::string& object, const std::string& asker,
                const std::string& actor, const std::string& digest = {});

// Tells the organisation, once, of each late task that it must do or waits for.
[[nodiscard]] Result<void> announce_late_tasks(Site& site, const std::string& oid);

[[nodiscard]] std::vector<PortalRoute> own_task_routes();

}  // namespace circula::cli::portal
