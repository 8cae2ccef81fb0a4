// The milestones of a metered contract. Each has the trigger USAGE, covers one calendar month at UTC+8 and is due in
// its last second. Its amount is that month's budget.
//
// Invariant: either all milestones of an exchange contract are metered, or none is.
#pragma once

#include "ledger/trade/contract_terms.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

// REQUIRES: a contract at an exchange.
[[nodiscard]] inline bool is_metered(const proto::MilestoneState& milestone) {
  return milestone.trigger() == proto::MILESTONE_TRIGGER_USAGE;
}

[[nodiscard]] Period month_around(Seconds time);

// E_TERMS unless the milestones are ascending months if `metered`, and deliveries otherwise.
[[nodiscard]] Result<void> check_triggers(const Milestones& milestones, bool metered,
                                          const std::string& field);

// E_TERMS for a metered milestone.
[[nodiscard]] Result<void> check_not_metered(const proto::MilestoneState& milestone);

// E_TOO_SOON before the month starts or, for a final count, before it ends.
[[nodiscard]] Result<void> check_count_time(const proto::MilestoneState& milestone, bool is_final,
                                            Seconds time);

}  // namespace circula::ledger
