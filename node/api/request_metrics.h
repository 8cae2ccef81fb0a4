// Counts and times the API's responses. Labels come from the route table and the status code, never from a request.
// Any thread.
#pragma once

#include <memory>

#include "node/http/route_table.h"

namespace prometheus {
class Registry;
}

namespace circula::node::api {

// Wraps the route's handler. A route has no series until its first response.
void measure_requests(Route& route, const std::shared_ptr<prometheus::Registry>& registry);

}  // namespace circula::node::api
