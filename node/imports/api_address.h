// An API has no file, so its asset takes the digest of its address as the content digest (docs/reference/formats.md).
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace circula::node::imports {

// The form that is hashed. Empty unless the text is SCHEME://HOST…, in UTF-8 and without a user name or password.
[[nodiscard]] std::optional<std::string> normal_api_address(std::string_view text);

}  // namespace circula::node::imports
