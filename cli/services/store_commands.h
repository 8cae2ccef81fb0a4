// `circula connector publish`, `list` and `withdraw`. They work whether or not the connector is running.
#pragma once

#include "cli/shell/command.h"

namespace circula::cli::connector {

[[nodiscard]] Result<int> publish_for_connector(Shell& shell, const Arguments& arguments);
[[nodiscard]] Result<int> list_publications(Shell& shell, const Arguments& arguments);
[[nodiscard]] Result<int> withdraw_publications(Shell& shell, const Arguments& arguments);

}  // namespace circula::cli::connector
