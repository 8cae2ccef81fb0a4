// Tasks that arise from a past change, and so belong to no open subject: a title that has changed hands, a share that its
// payee has lost, and purchases that together pass an approval threshold.
//
// Rows, after 'f'
//   kind || oid || 0 || u64be(~time_s) || key of the task's subject     nothing
//   't' || exchange || 0 || buyer || 0 || currency || day               u64be total of the counted purchases
//   'c' || key of a counted purchase                                    nothing
//
// Thread rule: as in node/views/view.h.
#pragma once

#include "ledger/state/task.h"
#include "node/api/backend.h"
#include "node/api/task_query.h"
#include "node/views/view.h"

namespace circula::node::api {

[[nodiscard]] std::unique_ptr<views::View> follow_up_view(const Backend& backend);

struct FollowUp {
  ledger::SubjectKey subject;
  ledger::Task task;
};
// The newest ones of `query.actor`, at most 200 of a kind.
[[nodiscard]] ledger::Result<std::vector<FollowUp>> follow_ups(const Backend& backend,
                                                               const ledger::WriteBehind& rows,
                                                               const TaskQuery& query, std::uint64_t now_ms);

}  // namespace circula::node::api
