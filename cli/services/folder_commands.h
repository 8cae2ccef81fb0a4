// A seller's commands for folders, in its own store or at a host, and the store's backup.
#pragma once

#include "cli/services/installation.h"
#include "services/folders/revising.h"

namespace circula::cli::connector {

// Makes the source the next revision in the home's own store. `arguments` can have --key and --allow-shrink.
[[nodiscard]] Result<folders::Revised> revise_own_folder(Names& names, const Config& config,
                                                         folders::Source source, const PublishTarget& target,
                                                         const Arguments& arguments);

[[nodiscard]] Result<int> publish_folder(Shell& shell, const Arguments& arguments);
[[nodiscard]] Result<int> prune_folder(Shell& shell, const Arguments& arguments);
[[nodiscard]] Result<int> copy_connector_store(Shell& shell, const Arguments& arguments, bool is_restore);

// For `connector list`: adds the folders whose id starts with `prefix`, and returns their text.
[[nodiscard]] Result<std::string> list_folders(const Config& config, const std::string& prefix,
                                               boost::json::object& answer);

}  // namespace circula::cli::connector
