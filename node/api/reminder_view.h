// Indexes the subjects that may have a reminder (ledger/reminders/reminders.h), for the organisations that it concerns.
// A row is only a candidate: the state decides, so a former holder's row does no harm.
//
// Rows, after 'e'
//   0 || oid || 0 || u64be(last second) || key     nothing; a reminder without an end has the greatest time
//   1 || key                                       the oids of its rows without an end, each followed by 0
//
// Thread rule: as in node/views/view.h.
#pragma once

#include "ledger/values/calendar.h"
#include "node/api/backend.h"
#include "node/views/view.h"

namespace circula::node::api {

[[nodiscard]] std::unique_ptr<views::View> reminder_view(const Backend& backend);

// The 200 that end first, and 200 without an end.
[[nodiscard]] ledger::Result<std::vector<ledger::SubjectKey>> reminder_candidates(
    const ledger::WriteBehind& rows, const std::string& oid, ledger::Seconds now_s);

}  // namespace circula::node::api
