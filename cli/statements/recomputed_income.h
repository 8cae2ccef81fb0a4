// An income statement computed again on the client's side: each sale is shared by the agreements in force, each refund
// taken back from its lines, each guarantee applied, and every line compared. Sales, refunds and agreements are proven.
#pragma once

#include <functional>

#include "cli/statements/proven_statement.h"

namespace circula::cli {

struct Recomputed {
  std::size_t lines = 0;          // all came out as they were booked
  std::size_t partial_sales = 0;  // of which the node withheld the parts that pay only others
};

// E_PROOF with the place of the first line that differs. `progress` receives the number of lines so far.
// REQUIRES a statement of income.
[[nodiscard]] Result<Recomputed> recompute_income(NodeClient& client, const ProvenStatement& statement,
                                                  const crypto::Policy& policy,
                                                  const std::function<void(std::size_t)>& progress = {});

}  // namespace circula::cli
