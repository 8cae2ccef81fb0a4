// Recovers the identifier and arguments of a message of which only the English text was kept.
//
// index/ stores outcomes that way, and so do reports. Everything else passes a
// UserMessage along. The work is bounded, because members and dishonest nodes choose parts of the text.
#pragma once

#include <string_view>

#include "crypto/user_message.h"

namespace circula::node {

// The result always has the same text. Parts that no identifier fits stay English. Any thread may call it.
[[nodiscard]] UserMessage identify_stored(std::string_view text);

}  // namespace circula::node
