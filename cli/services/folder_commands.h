// A seller's commands for folders, in its own store or at a host, and the store's backup.
#pragma once

#include "cli/services/host_client.h"
#include "cli/services/installation.h"
#include "services/folders/revising.h"

namespace circula::cli::connector {

[[nodiscard]] std::string folder_text(const folders::FolderId& id);
// The first few, and the number of the others.
[[nodiscard]] std::string names_text(const std::vector<std::string>& paths);
[[nodiscard]] std::string skipped_text(const std::vector<std::string>& skipped);
// E_USAGE if this home publishes the id at a host. A job that has lost its --to would otherwise succeed, and reach nobody.
[[nodiscard]] Result<void> check_not_hosted(const Home& home, const std::string& id);
// The host that --to names.
[[nodiscard]] Result<HostClient> named_host(Names& names, const Installation& installed,
                                            const PublishTarget& target, const Arguments& arguments);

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
