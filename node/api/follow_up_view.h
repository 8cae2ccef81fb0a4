// Indexes the past changes from which tasks follow (node/api/follow_ups.h).
//
// Rows, after 'f'
//   kind || oid || 0 || u64be(~time_s) || key of the task's subject     nothing
//   't' || exchange || 0 || buyer || 0 || currency || day               u64be total of the counted purchases
//   'c' || key of a counted purchase                                    nothing
//
// Thread rule: as in node/views/view.h.
#pragma once

#include "ledger/trade/contract.pb.h"
#include "ledger/values/calendar.h"
#include "node/api/backend.h"
#include "node/views/view.h"

namespace circula::node::api {

enum class FollowUpKind : std::uint8_t { kPayees = 'p', kShares = 's', kPurchases = 'b' };

[[nodiscard]] std::unique_ptr<views::View> follow_up_view(const Backend& backend);

using DatedSubjects = std::vector<std::pair<ledger::SubjectKey, ledger::Seconds>>;
// The newest 200 that concern an organisation.
[[nodiscard]] ledger::Result<DatedSubjects> follow_ups_since(const ledger::WriteBehind& rows,
                                                             FollowUpKind kind, const std::string& oid,
                                                             ledger::Seconds since_s);
// Of its buyer on its day. Only purchases below an approval threshold count.
[[nodiscard]] ledger::Result<std::int64_t> purchase_total(const ledger::WriteBehind& rows,
                                                          const ledger::proto::ContractState& contract);

}  // namespace circula::node::api
