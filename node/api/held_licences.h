// Counts the licences that an organisation holds, without reading them: GET /v1/reports/licences, and its view.
//
// Rows, after 'l'
//   licensee || 0 || key     the title, status and term, as a LicenceState; removed once it can never be active again
//
// Thread rule: as in node/views/view.h.
#pragma once

#include "node/api/context.h"

namespace circula::node::api {

[[nodiscard]] std::unique_ptr<views::View> held_licences_view();
[[nodiscard]] Routes held_licence_routes(const ContextPtr& context);

}  // namespace circula::node::api
