// CORS for the signing app, circula.html, and for portals' sites (docs/reference/api.md, "Requests from the signing app").
//
// A file opened from disk sends `Origin: null`, but so does a sandboxed frame of any website. The origin therefore
// proves nothing. A page must name the chain, which a website that merely probes its visitors' networks does not know.
#pragma once

#include "node/http/http_message.h"

namespace circula::node {

enum class AppRequest : std::uint8_t { kNone, kPreflight, kOtherChain, kAdmitted };

// `chain_id` is in lower-case hex. If it is empty, the result is kNone.
[[nodiscard]] AppRequest classify_app_request(std::string_view method, const Request& request,
                                              std::string_view chain_id, bool admits_any_page);

// The same for every path, because a preflight does not carry the chain id.
[[nodiscard]] Response app_preflight_response();

// Lets the app read the response, unless it sent the request with cookies.
void expose_to_app(Response& response, std::string_view allowed_origin);

}  // namespace circula::node
