// The tasks of a contract: the next step of each milestone, and the remedies for a missed deadline.
#pragma once

#include "ledger/state/task.h"

namespace circula::ledger {

void contract_tasks(TaskList& list);

}  // namespace circula::ledger
