// Applications to join, for a colleague's key and for key recovery (docs/reference/portal.md, "Applications").
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

struct Application {
  std::string id;  // its first key
  std::string kind, oid, reviewer, status, reason;
  std::string licence;  // a digest, or empty
  boost::json::object form;
  std::int64_t created_ms = 0;
};

// E_NOT_PARTY unless the caller can read it.
[[nodiscard]] Result<Application> readable_application(const Call& call, const std::string& id);

// Marks an application as approved if the ledger has registered its key for its organisation.
[[nodiscard]] Result<void> settle_application(Site& site, const std::string& id,
                                              const std::string& registered_for);
// The same for all that are not approved. Also erases the expired ones.
[[nodiscard]] Result<void> settle_applications(Site& site, Nodes& nodes);

// Postpones the expiry of the application with this id, if there is one.
void prolong_application(Sql& sql, const std::string& id);

[[nodiscard]] std::vector<PortalRoute> application_routes();

}  // namespace circula::cli::portal
