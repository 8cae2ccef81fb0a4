// `circula connector withdraw` for folders.
#pragma once

#include <optional>

#include "cli/services/installation.h"

namespace circula::cli::connector {

// Withdraws revisions or uploads at a host, or revisions from the store. Returns nothing if the store's folders have no
// such file, so that it may be a single one.
[[nodiscard]] Result<std::optional<int>> withdraw_revisions(Shell& shell, Installation& installed,
                                                            const Arguments& arguments);

}  // namespace circula::cli::connector
