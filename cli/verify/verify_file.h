// verify: whether a file proves what it says, and what that is. Nothing here opens a socket.
//
// Somebody is accused only where that follows from what was signed (Verdict::contradicts). Damaged copies,
// files of another kind, other voters and later programs are called what they are.
#pragma once

#include "cli/shell/shell.h"

namespace circula::cli {

[[nodiscard]] Result<int> verify(Shell& shell, const Arguments& arguments);

}  // namespace circula::cli
