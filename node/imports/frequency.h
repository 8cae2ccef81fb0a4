// Maps update frequencies that the ledger lacks to those that it has.
#pragma once

#include <optional>
#include <string_view>

#include "node/imports/definition.h"

namespace circula::node::imports {

// The most frequent choice that promises no more updates than `text`, which is an ISO 8601 duration such as R/P6M, or
// one of the definition's `periods`. Empty for other texts, and for choices that are not frequencies.
[[nodiscard]] std::optional<Choices::Match> nearest_frequency(const Choices& choices, std::string_view text);

}  // namespace circula::node::imports
