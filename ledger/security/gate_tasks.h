// Tasks to supply the attestations that a pending action lacks.
#pragma once

#include "ledger/state/task.h"

namespace circula::ledger {

// REQUIRES: the subject's own family has added its tasks.
void gate_tasks(TaskList& list);

}  // namespace circula::ledger
