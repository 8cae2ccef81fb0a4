// The current status of a title, a deal, a sharing request or an organisation's funds, as reported by the node.
// Nothing here is proven.
#pragma once

#include <string>
#include <vector>

#include "client/nodes/names.h"
#include "client/nodes/responses.h"

namespace circula::cli {

// A title's holders, term, overlapping titles and freezes. Empty for a certificate of rules 1.
[[nodiscard]] std::string reported_title(Names& names, const std::string& id, std::size_t width);
// One sentence for each regulatory order that freezes the organisation's funds.
[[nodiscard]] std::string reported_freezes(Names& names, const std::string& oid, std::size_t width);
// Empty unless the request's grant has expired, which its stored status does not show.
[[nodiscard]] std::string reported_share(api::ShareSubject share, std::size_t width);
// Adds the member "timeline" to an order, a contract or a sharing request, and returns its text.
[[nodiscard]] std::string add_timeline(NodeClient& client, boost::json::object& subject,
                                       std::string_view currency);

}  // namespace circula::cli
