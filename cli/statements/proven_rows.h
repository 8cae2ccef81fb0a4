// The rows of a history in a period, fetched from a node and compared with bundles that are verified here, so
// that the node can leave nothing out and alter nothing.
//
// A bundle has at most ledger::kBundleLeavesMax rows. A period with more is proven in parts, each of which
// begins with the row that the one before it ends with.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "client/nodes/node_client.h"
#include "crypto/policy.h"
#include "ledger/format/subject_key.h"
#include "ledger/proof/statement_rows.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

struct ProvenRows {
  std::vector<ledger::StatementRow> rows;  // those of the period, behind the one before it when there is one
  std::size_t inside = 0;                  // how many of the last ones lie in the period
  bool is_there = false;                   // the subject: nothing was ever written in one that is not there
  UserMessage by;                          // the newest checkpoint that proves them; empty: not proven
  std::uint64_t as_of_ms = 0;              // ledger time of the newest block that the proofs show
  std::vector<std::string> bundles;        // verbatim, one for each part of the period

  [[nodiscard]] std::span<const ledger::StatementRow> in_period() const {
    return std::span(rows).last(inside);
  }
};

// Without a period all rows. E_PROOF when the node showed others than it proved.
[[nodiscard]] Result<ProvenRows> proven_rows(NodeClient& client, const ledger::SubjectKey& subject,
                                             const std::optional<ledger::Period>& period,
                                             const crypto::Policy* policy);

// "Now" as the ledger has it, which may be another day than here.
[[nodiscard]] Result<ledger::Seconds> ledger_time(NodeClient& client);

}  // namespace circula::cli
