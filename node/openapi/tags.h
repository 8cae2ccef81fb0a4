// The tags that group the API's operations. Generators make one client class per tag, so a released operation
// keeps its tag.
#pragma once

#include <boost/json/array.hpp>
#include <string_view>

namespace circula::node::openapi {

// The document's `tags` list.
[[nodiscard]] boost::json::array tag_definitions();

// An operation's `tags` list. It is empty if the table in tags.cpp lacks the path.
[[nodiscard]] boost::json::array tags_of(std::string_view path);

}  // namespace circula::node::openapi
