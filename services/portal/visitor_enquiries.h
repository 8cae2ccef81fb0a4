// Enquiries of the site's visitors, who confirm a mail address instead of joining. The recipient answers by its own mail
// (docs/reference/portal.md, "Visitors' enquiries").
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

void forget_old_enquiries(Sql& sql);

// Without the site, nobody can confirm an address, so nobody can send one.
[[nodiscard]] std::vector<PortalRoute> visitor_enquiry_routes();

}  // namespace circula::cli::portal
