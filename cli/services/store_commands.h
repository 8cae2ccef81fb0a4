// `circula connector publish`, `list` and `withdraw`. They work whether or not the connector is running.
#pragma once

#include "cli/services/installation.h"
#include "cli/shell/command.h"
#include "services/connector/affected.h"

namespace circula::cli::connector {

// The deliveries that a withdrawal affects, and what the seller must do about them.
[[nodiscard]] std::string deprived_text(Names& names, const Result<AffectedMilestones>& deprived);

[[nodiscard]] Result<int> publish_for_connector(Shell& shell, const Arguments& arguments);
[[nodiscard]] Result<int> list_publications(Shell& shell, const Arguments& arguments);
[[nodiscard]] Result<int> withdraw_publications(Shell& shell, const Arguments& arguments);

}  // namespace circula::cli::connector
