// A recovery in words, for those who sign, apply or accept it.
#pragma once

#include <string>

#include "cli/shell/shell.h"
#include "node/chain/recovery.pb.h"

namespace circula::cli {

// What it does, and what may be lost by it, in rows for the shell's terminal.
[[nodiscard]] std::string recovery_text(Shell& shell, const node::proto::RecoveryPlan& plan);

}  // namespace circula::cli
