// Holds back the tasks that must wait for other subjects, which only the views can find. It refuses no record.
#pragma once

#include "ledger/tasks.h"
#include "node/api/access.h"
#include "node/api/backend.h"

namespace circula::node::api {

// Blocks a bank's task to pay, and removes that of revoking a host's mandate while it still has deliveries to make.
[[nodiscard]] ledger::Result<void> hold_back_tasks(const Backend& backend, const Caller& caller,
                                                   const ledger::WriteBehind& rows, std::uint64_t now_ms,
                                                   ledger::SubjectTasks& found);

// Whether a returned payout or a failed signature request has a successor, which ends its reminder.
[[nodiscard]] ledger::Result<bool> is_superseded(const Backend& backend, const ledger::WriteBehind& rows,
                                                 const ledger::SubjectKey& key);

}  // namespace circula::node::api
