// The state that the signers of a draft rely on. From rules 4, a record binds it with an expectation of version 0 for
// reviewed/<digest>, which is not a stored subject (docs/reference/records/common.md, "Reviewed state").
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "ledger/values/outcome.h"

namespace circula::ledger {

inline constexpr std::string_view kReviewedPrefix = "reviewed/";

// A description of each relevant part of the state, by a subject's key.
using ReviewedState = std::map<std::string, std::string>;

[[nodiscard]] std::string reviewed_key(const ReviewedState& state);

// The outcome of a record that lacks the expectation.
[[nodiscard]] Error unreviewed_error();

}  // namespace circula::ledger
