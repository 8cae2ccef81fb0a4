// Emergency stops: the members can block a record type that a bug has made dangerous.
#pragma once

#include "ledger/format/envelope.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

// E_STOPPED, unless the operation is exempt.
[[nodiscard]] Result<void> check_not_stopped(const ChainContext& chain, const proto::Record& record,
                                             std::uint64_t time_ms);

}  // namespace circula::ledger
