#include "node/api/dead_tokens.h"

#include <algorithm>

namespace circula::node::api {
namespace {

// Every route that is not listed refuses an invalid token, so a new one cannot answer a member as a visitor.
// These are exempt, because released clients submit records and sign in with an old token.
// A route that serves members' texts does not belong here, because regulators receive those that are withheld.
constexpr std::string_view kSameForAllCallers[] = {"/",
                                                   "/checkpoint",
                                                   "/errors/{name}",
                                                   "/tile/{tile*}",
                                                   "/v1/blocks/{height}",
                                                   "/v1/clock",
                                                   "/v1/entries",
                                                   "/v1/entries/{index}",
                                                   "/v1/entries/{index}/proof",
                                                   "/v1/errors",
                                                   "/v1/events",
                                                   "/v1/genesis",
                                                   "/v1/policy",
                                                   "/v1/records",
                                                   "/v1/records/{id}/status",
                                                   "/v1/rules",
                                                   "/v1/session",
                                                   "/v1/session/challenge",
                                                   "/v1/status",
                                                   "/v1/voters"};

}  // namespace

void refuse_dead_tokens(Route& route) {
  if (route.visibility.value != Visibility::public_ || route.is_probe ||
      std::ranges::count(kSameForAllCallers, route.pattern) != 0)
    return;
  route.errors.push_back(ledger::Code::E_SESSION);
  route.handler = [handler = std::move(route.handler)](Request request, Respond respond) {
    if (request.caller || !request.bearer_token()) return handler(std::move(request), std::move(respond));
    respond(
        Response::problem(ledger::error(ledger::Code::E_SESSION, "the session has ended"), request.trace));
  };
}

}  // namespace circula::node::api
