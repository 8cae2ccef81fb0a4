// Maps traditional Chinese characters to simplified ones for search, using OpenCC's dictionaries.
//
// Each character is mapped without context, so a substring of a title still matches after both are mapped.
// Thread rule: any thread.
#pragma once

#include "ledger/values/outcome.h"

namespace circula::node::api {

// E_UNAVAILABLE if the dictionaries cannot be loaded. simplified_character() then changes nothing.
[[nodiscard]] ledger::Result<void> check_chinese_dictionaries();

// Also maps the variants used in Taiwan and Hong Kong. Other characters are returned unchanged.
[[nodiscard]] char32_t simplified_character(char32_t point);

}  // namespace circula::node::api
