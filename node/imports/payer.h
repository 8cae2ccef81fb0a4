// Finds the member of a deposit whose row has only the payer's name.
#pragma once

#include "node/imports/row.h"

namespace circula::node::imports {

// Exactly one of its members is set.
struct Payer {
  std::string oid;
  std::optional<Problem> doubt = {};  // its detail has the codes of the likely members, separated by ", "
};

// A name identifies only a member of this exchange that is registered under it now, and only if no other organisation has
// ever had it.
[[nodiscard]] Payer find_payer(const Row& row, const std::string& exchange);

}  // namespace circula::node::imports
