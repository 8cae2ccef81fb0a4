// Clearing cycles: the netting of positions into payments, and the banks' reports of those payments.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ledger/clearing/clearing.h"

namespace circula::ledger {

// The largest remaining debtor pays the largest remaining creditor; ties go to the lower code.
// REQUIRES: the positions sum to 0.
[[nodiscard]] std::vector<proto::CyclePayment> net_positions(std::map<std::string, std::int64_t> positions);

[[nodiscard]] Result<void> cut_cycle(Execution& execution, const proto::ClearingCut& body);
[[nodiscard]] Result<void> record_cycle_paid(Execution& execution, const proto::ClearingReport& body);
[[nodiscard]] Result<void> record_cycle_received(Execution& execution, const proto::ClearingReport& body);

void clearing_tasks(TaskList& list);

}  // namespace circula::ledger
