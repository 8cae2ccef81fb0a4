// Reminders: the tasks of subjects that are not open, such as a title that ends soon or a debt. There are too many such
// subjects to examine, so a node indexes the candidates by organisation and time (node/api/reminder_view.h).
#pragma once

#include "ledger/state/task.h"

namespace circula::ledger {

// No reminder of an end starts earlier before it.
inline constexpr Seconds kReminderLeadMax = 60 * kSecondsPerDay;

// REQUIRES: the list has an execution. A guarantee's reminder is only for its candidate, because terms can be confidential.
void reminder_tasks(TaskList& list);

// A part of reminder_tasks().
void expiry_reminders(TaskList& list);

template <class Fields>
void reminder_rule(TaskList& list, void (*add)(Execution&, const Fields&, TaskList&)) {
  if (Fields fields; list.type == Fields::descriptor() && fields.ParseFromString(list.fields))
    add(*list.execution, fields, list);
}

}  // namespace circula::ledger
