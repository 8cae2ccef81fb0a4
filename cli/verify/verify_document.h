// Verifies a printable document by making it again from its embedded proofs.
#pragma once

#include "cli/shell/shell.h"

namespace circula::cli {

[[nodiscard]] Result<int> verify_document(Shell& shell, const Arguments& arguments, const std::string& page);

}  // namespace circula::cli
