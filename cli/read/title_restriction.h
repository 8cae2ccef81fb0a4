// Displays the restriction that a node reports for an asset, product or listing (GET /v1/restrictions).
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "client/nodes/names.h"

namespace circula::cli {

// Sets answer["restriction"] and returns the line to print. Does nothing if the subject at `path` is unrestricted or
// of another kind.
[[nodiscard]] Result<std::string> add_restriction(NodeClient& client, Names& names, const std::string& path,
                                                  boost::json::object& answer);

}  // namespace circula::cli
