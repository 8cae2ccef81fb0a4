// `circula connector`: the seller's commands.
#include "cli/services/folder_commands.h"
#include "cli/services/service_start.h"
#include "cli/services/store_commands.h"
#include "crypto/try.h"
#include "services/connector/service.h"

namespace circula::cli {
namespace connector {
namespace {

Result<int> run_connector(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(auto config, read_config(home, arguments.text("config")));
  if (config.origin.empty() && home.settings.profile == "production" && home.settings.clock != "scripted")
    return error(Code::E_CONFIG,
                 "a delivery would record an address that no buyer can reach; set the connector's public URL",
                 "http.origin");
  CIRCULA_TRY(const auto launch, service::prepare(shell, home, config, "connector"));
  CIRCULA_TRY(serve(std::move(config), launch));
  return 0;
}

constexpr Option kConfigOption = {
    "--config", "FILE",
    "Connector configuration in TOML (default: connector.toml in the home, if it exists)"};
constexpr Option kServeOptions[] = {kConfigOption};
constexpr Option kHostOption = {"--to", "URL", "Use this hosting connector instead of your own store"};
constexpr Option kPublishingKeyOption = {
    "--key", "KEY", "Sign with this key (default: the home's CDO, officer or system key)"};
constexpr Option kPublishOptions[] = {
    {"FILE", "", "File or directory to deliver; it is copied", Take::kValue, true},
    {"--for", "ID", "Product, asset, catalogue entry or contract that the file is for", Take::kValue, true},
    {"--product-version", "N", "Publish it for this version of the product (default: the newest)"},
    {"--month", "MONTH", "Deliver it for one milestone of each contract, due in this month, such as 2026-03"},
    {"--date", "DAY", "Deliver it for one milestone of each contract, due on this day, such as 2026-03-14"},
    {"--milestone", "N", "Deliver it for this milestone of the contract"},
    {"--allow-shrink", "", "Publish a folder even if it has lost over half its files or bytes", Take::kFlag},
    {"--follow-links", "", "Publish the files to which a folder's symbolic links point", Take::kFlag},
    kHostOption,
    {"--publisher", "KEY", "Let this system key publish later revisions at the host (name or public key)"},
    kPublishingKeyOption,
    kConfigOption,
};
constexpr Option kStoredIdOption = {
    "--for", "ID", "Select the files of this product, asset, catalogue entry or contract (default: all)"};
constexpr Option kListOptions[] = {kStoredIdOption, kConfigOption};
constexpr Option kWithdrawOptions[] = {
    {"FILE", "", "Name or digest of a single file, or a path within a folder"},
    kStoredIdOption,
    {"--revision", "N", "Withdraw this revision of the folder"},
    {"--uploads", "", "Delete your uploads at the host that no revision uses", Take::kFlag},
    {"--product-version", "N", "Choose this version of the product"},
    kHostOption,
    kPublishingKeyOption,
    kConfigOption,
};
constexpr Option kPruneOptions[] = {
    {"--for", "ID", "Product, asset, catalogue entry or contract of the folder", Take::kValue, true},
    {"--before", "N", "Delete the revisions before this one", Take::kValue, true},
    {"--product-version", "N", "Choose this version of the product (default: the newest)"},
    {"--seller", "@ORG", "Choose the folder of this hosted seller"},
    kHostOption,
    kPublishingKeyOption,
    kConfigOption,
};
constexpr Option kBackupOptions[] = {
    {"DIR", "", "New directory, or an earlier backup to update", Take::kValue, true}, kConfigOption};
constexpr Option kRestoreOptions[] = {
    {"DIR", "", "Directory of the backup", Take::kValue, true},
    {"--closures", "PATH",
     "Repeat later revocations, withdrawals and prunings from the former store, or its closures.log"},
    kConfigOption};

const Command kConnectorCommands[] = {
    {"connector run", "Deliver files and authorise API calls, in the foreground", kServeOptions,
     &run_connector, "--config connector.toml",
     "The connector signs with the home's system key, and logs to stderr. See docs/guides/delivery.md."},
    {"connector publish", "Publish a file, or a directory as a folder's next revision", kPublishOptions,
     &publish_for_connector, "buses.csv --for pd-3c9x2m",
     "A running connector delivers it to every funded order that awaits it. Earlier deliveries keep their "
     "files. For directories, see docs/guides/folders.md."},
    {"connector list", "List the published files and folders", kListOptions, &list_publications,
     "--for pd-3c9x2m"},
    {"connector withdraw", "Stop serving a published file, or a folder's revisions", kWithdrawOptions,
     &withdraw_publications, "salaries.csv",
     "Buyers to whom it was delivered lose access too, and running downloads are interrupted. Every revision "
     "that has the file is deleted. To undo this, publish again."},
    {"connector prune", "Delete a folder's earlier revisions", kPruneOptions, &prune_folder,
     "--for pd-3c9x2m --before 90",
     "Their statements are kept, so that buyers can still verify their copies."},
    {"connector backup", "Copy the connector's store, even while it runs", kBackupOptions,
     [](Shell& shell, const Arguments& arguments) { return copy_connector_store(shell, arguments, false); },
     "/backups/connector"},
    {"connector restore", "Restore a backup into an empty store", kRestoreOptions,
     [](Shell& shell, const Arguments& arguments) { return copy_connector_store(shell, arguments, true); },
     "/backups/connector"},
};

}  // namespace
}  // namespace connector

std::span<const Command> connector_commands() { return connector::kConnectorCommands; }

}  // namespace circula::cli
