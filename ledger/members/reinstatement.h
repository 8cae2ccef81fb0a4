// The grace period after a suspension, since rules 3. Without it, an authority could reinstate a member in the same
// envelope in which an accomplice exploits the deadlines that the member missed.
#pragma once

#include "ledger/state/execution.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

// `exchange` is empty if the suspension applied everywhere.
void record_reinstatement(Execution& execution, const std::string& oid, const std::string& exchange = {});
// The exclusive end of the organisation's current grace period at the exchange, or 0.
[[nodiscard]] Seconds reinstatement_grace_end(Execution& execution, const std::string& oid,
                                              const std::string& exchange);

}  // namespace circula::ledger
