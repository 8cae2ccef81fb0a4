// The amount and the grade at stake in a record, which approval policies compare with their thresholds. Both follow
// from the subjects that the record has changed, so that no rule needs to know about policies.
#pragma once

#include "ledger/state/execution.h"

namespace circula::ledger {

struct Stake {
  SubjectKey subject;  // the deal, or else the title; may be empty
  std::string currency;
  std::int64_t amount_minor = 0;
  std::uint32_t grade = 0;
};

// REQUIRES: the record's rule has succeeded, and its changes are not yet committed.
[[nodiscard]] Stake stake_of(Execution& execution);

}  // namespace circula::ledger
