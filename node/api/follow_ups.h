// Tasks that belong to no open subject: a title that has changed hands, a share that its payee has lost, purchases that
// together pass an approval threshold, the end of the holidays, and a restart of the chain.
#pragma once

#include "ledger/state/task.h"
#include "node/api/backend.h"
#include "node/api/task_query.h"

namespace circula::node::api {

struct FollowUp {
  ledger::SubjectKey subject;
  ledger::Task task;
};
// The newest ones of `query.actor`, at most 200 of a kind.
[[nodiscard]] ledger::Result<std::vector<FollowUp>> follow_ups(const Backend& backend,
                                                               const ledger::WriteBehind& rows,
                                                               const TaskQuery& query, std::uint64_t now_ms);

}  // namespace circula::node::api
