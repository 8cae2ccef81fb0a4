// JSON text that somebody else wrote: drafts, genesis and member files, bodies, HTTP requests. Read strictly,
// so that two readers of one file cannot understand it differently: one value, nothing behind it, no key
// twice in an object (RFC 8259 section 4 leaves open what that means), at most 32 levels deep. A byte-order mark
// before it says nothing and is passed over (section 8.1), since Windows' editors write one.
//
// Threads: no state.
#pragma once

#include <boost/json/value.hpp>
#include <string_view>

#include "ledger/values/outcome.h"

namespace circula::ledger {

// A value takes as little as 2 bytes of text but dozens in memory, so a file size limit is not enough.
inline constexpr std::size_t kJsonValuesMax = 2'000'000;

// E_FORMAT: what is wrong, and as the field the place, "line 3, column 14".
[[nodiscard]] Result<boost::json::value> parse_json(std::string_view text,
                                                    const boost::json::storage_ptr& memory = {},
                                                    std::size_t values_max = kJsonValuesMax);

}  // namespace circula::ledger
