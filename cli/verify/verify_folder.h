// `circula verify DIR`: repeats the checks of `circula download` from the evidence in .circula/. It opens no socket.
#pragma once

#include "cli/shell/shell.h"

namespace circula::cli {

[[nodiscard]] Result<int> verify_folder(Shell& shell, const Arguments& arguments);

}  // namespace circula::cli
