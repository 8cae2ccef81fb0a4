// The outcome of the money that an account reserved for contracts. A settlement pays the sellers from the hold and
// leaves no line in the buyer's account, so the buyer's expenses come from the histories of its holds.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/statements/proven_statement.h"

namespace circula::cli {

struct EndedHold {
  std::uint64_t entry = 0;  // of the log
  std::uint64_t posted_ms = 0;
  std::string contract;  // ct-…
  std::int64_t spent_minor = 0;
  std::int64_t released_minor = 0;
};

struct StatementHolds {
  std::int64_t opening_minor = 0;  // reserved at the start of the period
  std::vector<EndedHold> ended;    // within the period, in log order
};

// Reads every hold that the account placed before the end of the period, and verifies it if there is a policy.
// E_NOT_PARTY if the caller may read the account but not its contracts. REQUIRES the statement of an account.
[[nodiscard]] Result<StatementHolds> statement_holds(NodeClient& client, const ProvenStatement& statement,
                                                     const crypto::Policy* policy);

}  // namespace circula::cli
