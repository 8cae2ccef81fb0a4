// The operations of record 31 on share/<id>, from the request to the end of its grant. The operation that starts a time
// limit stores its deadline. A missed deadline grants nothing, and does not prevent the overdue act.
//
// A request is not an open item, or any department could prevent another from leaving.
#pragma once

#include "ledger/sharing/share.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

[[nodiscard]] Result<void> apply_share_request(Execution& execution, const proto::Share& body);

}  // namespace circula::ledger
