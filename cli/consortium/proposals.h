// What people type behind `circula decide …`, as a proposal: names and codes looked up, and `before` as the
// node has it now.
#pragma once

#include "cli/consortium/council.h"
#include "cli/shell/command.h"
#include "client/nodes/names.h"
#include "ledger/decisions/resolution.pb.h"

namespace circula::cli {

struct Typed {
  Names& names;
  const Council& council;
  const Arguments& arguments;
};
using Proposed = Result<ledger::proto::Proposal>;

[[nodiscard]] Proposed propose_admission(const Typed& typed);
[[nodiscard]] Proposed propose_standing(const Typed& typed);
[[nodiscard]] Proposed propose_release(const Typed& typed);
[[nodiscard]] Proposed propose_bank(const Typed& typed);
[[nodiscard]] Proposed propose_holidays(const Typed& typed);
[[nodiscard]] Proposed propose_parameter(const Typed& typed);
[[nodiscard]] Proposed propose_currency(const Typed& typed);
[[nodiscard]] Proposed propose_region(const Typed& typed);
[[nodiscard]] Proposed propose_stop(const Typed& typed);
[[nodiscard]] Proposed propose_resumption(const Typed& typed);

}  // namespace circula::cli
