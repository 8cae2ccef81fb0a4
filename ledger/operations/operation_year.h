// A calendar year of an authorised operation: its revenue cap, and the department's report. Exceeding the cap stops no
// sale.
#pragma once

#include "ledger/attestations/attest.h"
#include "ledger/operations/operation.pb.h"

namespace circula::ledger {

extern const AttestationRule kYearReportRule;

[[nodiscard]] Result<void> set_revenue_cap(Execution& execution, const proto::OperationRevenueCap& body);

// Net income less the cap; negative for a shortfall. Both functions require a year that has a cap.
[[nodiscard]] std::int64_t revenue_excess(const proto::OperationYearState& year);
// Whether the deviation, in either direction, calls for new price caps.
[[nodiscard]] bool is_beyond_tolerance(const proto::OperationYearState& year);

// The duty to report on each year, and the task to adjust price caps.
void operation_year_tasks(TaskList& list);

}  // namespace circula::ledger
