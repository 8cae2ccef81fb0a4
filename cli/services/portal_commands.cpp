// `circula portal`: the operator's commands.
#include <boost/json.hpp>
#include <sstream>

#include "cli/services/service_start.h"
#include "cli/shell/problem.h"
#include "client/files/local_file.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "services/common/jwt.h"
#include "services/portal/backup.h"
#include "services/portal/closures.h"
#include "services/portal/disclosures.h"
#include "services/portal/erasure.h"
#include "services/portal/server.h"

namespace circula::cli {
namespace portal {
namespace {

struct Installation {
  Home home;
  Config config;
  crypto::Digest chain_id;

  [[nodiscard]] StoreOwner owner() const { return {crypto::to_hex(chain_id.view()), home.settings.oid}; }
};

Result<Installation> installation_of(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto config, read_config(home, arguments.text("config")));
  CIRCULA_TRY(const auto chain_id, service::chain_of(home));
  return Installation{std::move(home), std::move(config), chain_id};
}

Result<void> fill_defaults(Config& config, const Home& home, Shell& shell) {
  const auto is_private = [&](const std::string& origin) {
    return !config.origin.empty() && origin.starts_with("http:");
  };
  std::vector<std::string>& nodes = config.public_nodes;
  if (nodes.empty()) {
    CIRCULA_TRY(const auto list, config.nodes.empty() ? shell.url() : config.nodes);
    std::istringstream urls(list);
    for (std::string url; std::getline(urls, url, ',');) {
      const auto origin = node::secure_origin(url);
      if (!origin && nodes.empty()) return error(Code::E_CONFIG, origin.error().detail, "public_node");
      if (origin && (nodes.empty() || !is_private(*origin))) nodes.push_back(*origin);
    }
  }
  if (const auto hidden = std::ranges::find_if(nodes, is_private); hidden != nodes.end())
    return error(Code::E_CONFIG,
                 UserMessage("members cannot reach the node at {}; set its public URL", *hidden),
                 "public_node");
  if (config.name.empty()) config.name = home.settings.name.empty() ? home.settings.oid : home.settings.name;
  if (config.name_en.empty()) config.name_en = config.name;
  if (config.invitation_en.empty()) config.invitation_en = config.invitation;
  return {};
}

Result<int> run_portal(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto installed, installation_of(shell, arguments));
  const Home& home = installed.home;
  Config& config = installed.config;
  CIRCULA_TRY(fill_defaults(config, home, shell));
  CIRCULA_TRY(const auto launch, service::prepare(shell, home, config, "portal"));
  CIRCULA_TRY(serve(config, launch));
  return 0;
}

Result<int> copy_portal(Shell& shell, const Arguments& arguments, bool is_restore) {
  CIRCULA_TRY(const auto installed, installation_of(shell, arguments));
  const std::string backup = arguments.text("DIR"), &store = installed.config.store,
                    &to = is_restore ? store : backup;
  std::optional<std::string> closures;
  if (is_restore && arguments.has("closures")) {
    CIRCULA_TRY(closures, service::ClosureList::read(arguments.text("closures")));
  }
  CIRCULA_TRY(const auto copied,
              copy_store(is_restore ? Source::kBackup : Source::kStore, is_restore ? backup : store, to,
                         installed.owner(), is_restore ? "" : arguments.text("reuse"), closures));
  std::string text = tr("{} Copied the portal's data to {}\n  Documents: {}\n  Messages: {}\n",
                        copied.damaged.empty() ? shell.terminal().good() : shell.terminal().attention(), to,
                        copied.documents, copied.messages);
  boost::json::object answer{{"directory", to},
                             {"documents", copied.documents},
                             {"messages", copied.messages},
                             {"damaged", boost::json::value_from(copied.damaged)}};
  if (is_restore)
    answer.insert(
        {{"closures", copied.repeated.closures}, {"may_have_reopened", !copied.repeated.is_complete}});
  if (closures) text += tr("  Repeated erasures and other closures: {}\n", copied.repeated.closures);
  if (is_restore && !copied.repeated.is_complete)
    text +=
        tr("Without a complete list in --closures, erased data, old passwords and removed notice addresses "
           "may be back.\nRepeat every erasure that is newer than the backup, and then start the portal, "
           "which tells the members.\n");
  shell.answer("portal_copy", answer, text);
  for (const std::string& path : copied.damaged)
    shell.terminal().complain(
        tr("warning: {} is missing, unreadable or damaged, and was not copied; put a good copy into {}\n",
           path, store + "/files"));
  return copied.damaged.empty() ? 0 : exit_code(Code::E_DIGEST);
}

Result<Erasure> erase_rows(Shell& shell, const Config& config, Store& store, const Erasable& target,
                           const std::string& id) {
  int rows = 0;
  CIRCULA_TRY(store.write([&](Sql& sql) -> Result<void> {
    rows = target.erase(sql, id);
    return {};
  }));
  CIRCULA_TRY(list_closure(store, target.option, id));
  auto erasure = finish_erasure(store, id, [&]() -> Result<NodeClient> {
    CIRCULA_TRY(const auto model,
                config.nodes.empty() ? NodeClient::make(shell) : NodeClient::make_for(shell, config.nodes));
    return model.for_service(std::chrono::seconds(20));
  });
  // Also after an interrupted erasure, which left nothing to delete.
  CIRCULA_TRY(store.purge(Store::Waits::kYes));
  if (!erasure)
    return error(erasure.error().code, UserMessage("the uploads are not erased yet, because a record may "
                                                   "disclose them and the ledger cannot be read: {}. "
                                                   "The portal erases them as soon as a node responds",
                                                   erasure.error().detail));
  erasure->rows += rows;
  return erasure;
}

void report_erasure(Shell& shell, const Erasure& erasure) {
  std::string text = tr("{} Erased from the portal. Items: {}\nEarlier backups still contain them.\n",
                        shell.terminal().good(), erasure.rows);
  boost::json::array kept;
  for (const UploadUse& upload : erasure.kept) {
    kept.push_back(boost::json::object{{"digest", upload.digest}, {"of", upload.used_by}});
    text += tr("Kept a document of {}. To erase it too, use --document {}\n", upload.used_by, upload.digest);
  }
  shell.answer("portal_erasure", {{"erased", erasure.rows}, {"kept", kept}}, text);
}

Result<int> erase_from_portal(Shell& shell, const Arguments& arguments) {
  const auto is_given = [&](const Erasable& one) { return arguments.has(one.option); };
  if (std::ranges::count_if(erasables(), is_given) != 1)
    return error(Code::E_USAGE,
                 "specify exactly one of --document, --thread, --application, --account and --organisation");
  const Erasable& target = *std::ranges::find_if(erasables(), is_given);
  const std::string id = arguments.text(target.option);
  CIRCULA_TRY(const auto installed, installation_of(shell, arguments));
  if (!exists(Store::database_in(installed.config.store)))
    return error(Code::E_FILE,
                 UserMessage("{} is not a portal's store or a complete backup", installed.config.store));
  CIRCULA_TRY(const auto store, Store::open(installed.config.store, installed.owner()));
  CIRCULA_TRY(
      const bool is_confirmed,
      shell.terminal().confirm("", tr("Erase {} from the portal? This cannot be undone", quoted_text(id))));
  if (!is_confirmed) return error(Code::E_USAGE, "nothing was erased");
  CIRCULA_TRY(const auto erasure, erase_rows(shell, installed.config, *store, target, id));
  if (erasure.rows == 0 && erasure.kept.empty())
    return error(Code::E_NOT_FOUND, UserMessage("the portal has nothing to erase for {}", quoted_text(id)));
  report_erasure(shell, erasure);
  return 0;
}

constexpr Option kPortalConfigOption = {
    "--config", "FILE", "Portal configuration in TOML (default: portal.toml in the home, if it exists)"};
constexpr Option kRunOptions[] = {kPortalConfigOption};
constexpr Option kBackupOptions[] = {
    {"DIR", "", "New or empty directory for the backup", Take::kValue, true},
    {"--reuse", "DIR", "Link the documents that this earlier backup has, instead of copying them"},
    kPortalConfigOption};
constexpr Option kRestoreOptions[] = {{"DIR", "", "Directory of the backup", Take::kValue, true},
                                      {"--closures", "PATH",
                                       "Repeat later erasures, password changes and removals of addresses "
                                       "from the former store, or its closures.log"},
                                      kPortalConfigOption};
constexpr Option kEraseOptions[] = {
    {"--document", "DIGEST", "Erase every copy of this file, and refuse it in future"},
    {"--thread", "ID", "Erase the messages of this thread"},
    {"--application", "KEY", "Erase this application, with its licence, contact and thread"},
    {"--account", "MAIL", "Erase this address's site account, with its devices and applications"},
    {"--organisation", "CODE",
     "Erase this organisation's uploads, messages, applications, site accounts, key names and preferences"},
    kPortalConfigOption};

const Command kPortalCommands[] = {
    {"portal run", "Run the portal in the foreground", kRunOptions, &run_portal, "--config portal.toml",
     "The portal reads the ledger with the home's system key, and logs to stderr. See "
     "docs/operations/portal.md."},
    {"portal backup", "Copy the portal's data, even while it runs", kBackupOptions,
     [](Shell& shell, const Arguments& arguments) { return copy_portal(shell, arguments, false); },
     "/backups/portal-2026-03-01"},
    {"portal restore", "Restore a backup into an empty store", kRestoreOptions,
     [](Shell& shell, const Arguments& arguments) { return copy_portal(shell, arguments, true); },
     "/backups/portal-2026-03-01"},
    {"portal erase", "Erase a document, thread, application, account or organisation from the portal",
     kEraseOptions, &erase_from_portal, "--organisation 91350100M000100Y43",
     "The portal can keep running. The ledger does not change. Only --document erases a file that a record "
     "discloses."},
};

}  // namespace
}  // namespace portal

std::span<const Command> portal_commands() { return portal::kPortalCommands; }

}  // namespace circula::cli
