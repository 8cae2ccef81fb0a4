// Keeps credentials in a URL out of messages and logs. The HTTP client never sends them.
#pragma once

#include <string>
#include <string_view>

namespace circula::node {

// Hides the user information and the query. The text need not be a valid URL: a password may contain `/` or `@`.
[[nodiscard]] std::string redacted_url(std::string_view url);

}  // namespace circula::node
