// The rows of a history in a period, with their posting times. With a trust policy, all of it is proven against one
// checkpoint, however many rows there are.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "client/proofs/proven_answer.h"
#include "ledger/proof/statement_rows.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

struct ProvenRows {
  std::vector<ledger::StatementRow> rows;  // those of the period, behind the one before it when there is one
  std::size_t inside = 0;                  // how many of the last ones lie in the period
  bool is_there = false;                   // the subject: nothing was ever written in one that is not there
  std::optional<ProvenAnswer> proof;       // none without a policy; its facts have given up their rows

  [[nodiscard]] std::span<const ledger::StatementRow> in_period() const {
    return std::span(rows).last(inside);
  }
};

// Without a period all rows. E_PROOF.
[[nodiscard]] Result<ProvenRows> proven_rows(NodeClient& client, const ledger::SubjectKey& subject,
                                             const std::optional<ledger::Period>& period,
                                             const crypto::Policy* policy);

// The same, without the rows that were posted after the checkpoint of `earlier`.
[[nodiscard]] Result<ProvenRows> proven_rows_as_of(const ProvenRows& earlier, NodeClient& client,
                                                   const ledger::SubjectKey& subject,
                                                   const std::optional<ledger::Period>& period,
                                                   const crypto::Policy* policy);

// "Now" as the ledger has it, which may be another day than here. Proven if the context has a policy.
[[nodiscard]] Result<ledger::Seconds> ledger_time(NodeClient& client);

}  // namespace circula::cli
