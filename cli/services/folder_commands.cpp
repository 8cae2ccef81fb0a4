#include "cli/services/folder_commands.h"

#include <fmt/ranges.h>
#include <boost/json.hpp>

#include "cli/services/host_client.h"
#include "cli/services/recipient.h"
#include "client/drafts/hazards.h"
#include "client/files/local_file.h"
#include "client/nodes/metered_contracts.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "services/connector/affected.h"
#include "services/connector/closures.h"
#include "services/connector/evidence.h"
#include "services/connector/mandates.h"
#include "services/folders/backup.h"

namespace circula::cli::connector {
namespace {

// Contains the address of the host at which this home last published for the id.
std::string host_note(const Home& home, const std::string& id) { return home.path("hosts/" + id); }

// The host reports this only to its operator.
void warn_without_mandate(Names& names, const std::string& seller, const std::string& product) {
  const auto mandates = delivery_mandates(names.client(), seller);
  const auto id = ledger::parse_object_name(product);
  const auto now_s = billing_time(names);
  if (!mandates || !id || !now_s) return;
  Deal any;
  any.contract.set_product(std::string(id->id.text()));
  if (!mandate_for(*mandates, any, *now_s))
    names.client().context().warn(
        tr("warning: the host cannot deliver {} until you grant it a mandate; see docs/guides/folders.md\n",
           short_id(product)));
}

Result<ledger::KeyHandle> publishing_key(NodeClient& client, const Home& home, const Arguments& arguments) {
  CIRCULA_TRY(auto key, active_key(client, home, arguments, {"cdo", "officer", "system"}));
  const auto checked =
      check_signer(prover_of(client), home.settings.oid, {.folder = {}, .key = key.public_key()});
  if (checked) return key;
  if (checked.error().code != Code::E_PROOF) return checked.error();
  return error(Code::E_ROLE,
               "a revision requires your organisation's CDO, officer or system key; choose one with --key");
}

Result<folders::Revising> revising_of(Names& names, const folders::FolderStore& store, folders::Source source,
                                      const PublishTarget& target, const Arguments& arguments) {
  CIRCULA_TRY(const auto home, names.client().context().home());
  CIRCULA_TRY(const auto chain_id, chain_of(home));
  CIRCULA_TRY(const auto labels, plan_revision(names, store, target));
  CIRCULA_TRY(auto key, publishing_key(names.client(), home, arguments));
  return folders::Revising{chain_id,
                           {target.id, labels.version},
                           {labels.milestone, labels.period},
                           std::move(source),
                           std::move(key),
                           arguments.has("allow-shrink"),
                           std::bind_front(&check_accepted, std::ref(names.client().context()))};
}

Result<std::optional<crypto::PublicKey>> named_publisher(const Home& home, const Arguments& arguments,
                                                         const crypto::PublicKey& signer) {
  const std::string typed = arguments.text("publisher");
  CIRCULA_TRY(const auto keys, list_keys(home));
  for (const StoredKey& key : keys) {
    // A system key keeps its own name, also in the first revision of a new product version.
    if (typed.empty() ? key.key == signer && key.usage == "system" : key.name == typed)
      return std::optional(key.key);
  }
  if (typed.empty()) return std::optional<crypto::PublicKey>();
  if (const auto key = crypto::fixed_from_hex<crypto::PublicKey>(typed)) return std::optional(*key);
  return error(Code::E_USAGE,
               UserMessage("--publisher must be the name or public key of a system key, not {}; see "
                           "`circula key list`",
                           quoted_text(typed)));
}

Result<folders::Revised> revise_hosted_folder(Shell& shell, Names& names, const Installation& installed,
                                              folders::Source source, const PublishTarget& target,
                                              const Arguments& arguments) {
  const std::string& seller = installed.home.settings.oid;
  folders::FolderStores stores(installed.config.store, {});
  CIRCULA_TRY(auto revising, revising_of(names, stores.of(seller), std::move(source), target, arguments));
  CIRCULA_TRY(revising.labels.publisher,
              named_publisher(installed.home, arguments, revising.key.public_key()));
  if (arguments.has("publisher")) {
    CIRCULA_TRY(const auto owner, prove_key_owner(names.client(), *revising.labels.publisher));
    if (owner != seller)
      return error(
          Code::E_KEY_UNKNOWN,
          "the publisher is not a key of your organisation; register it with `circula submit key add`");
  }
  CIRCULA_TRY(auto host,
              HostClient::make(arguments.text("to"), revising.chain_id, revising.folder, revising.key));
  CIRCULA_TRY(auto revised, host.publish(revising, prover_of(names.client()), seller, shell.terminal()));
  CIRCULA_TRY(write_text(host_note(installed.home, target.id), arguments.text("to")));
  if (!shell.json()) warn_without_mandate(names, seller, target.id);
  return revised;
}

boost::json::object revision_view(const folders::Statement& statement) {
  return {{"for", statement.folder.id}, {"version", statement.folder.version},
          {"revision", statement.n},    {"digest", crypto::to_hex(statement.digest.view())},
          {"files", statement.files},   {"size_bytes", std::to_string(statement.size_bytes)}};
}

Result<void> confirm_pruning(Shell& shell, std::uint32_t before, const std::vector<std::string>& deprived) {
  if (deprived.empty()) return {};
  CIRCULA_TRY(const bool is_confirmed,
              shell.terminal().confirm(tr("These running licences would lose their last revision: {}\n",
                                          fmt::to_string(fmt::join(deprived, ", "))),
                                       tr("Prune the revisions before {}?", before)));
  return is_confirmed ? Result<void>() : declined("nothing was pruned");
}

Result<folders::Pruned> prune_at_host(Shell& shell, Names& names, const Installation& installed,
                                      const PublishTarget& target, std::uint32_t before,
                                      const Arguments& arguments) {
  CIRCULA_TRY(auto host, named_host(names, installed, target, arguments));
  CIRCULA_TRY(const auto review, host.prune(before, true));
  std::vector<std::string> deprived;
  for (const boost::json::value& id : array_at(review, "deprived"))
    deprived.push_back(code_text(id.is_string() ? id.get_string().c_str() : ""));
  CIRCULA_TRY(confirm_pruning(shell, before, deprived));
  CIRCULA_TRY(const auto answer, host.prune(before, false));
  return folders::Pruned{number_at(answer, "revisions"), number_at(answer, "size_bytes")};
}

Result<folders::Pruned> prune_in_store(Shell& shell, Names& names, const Installation& installed,
                                       const PublishTarget& target, std::uint32_t before,
                                       const Arguments& arguments) {
  CIRCULA_TRY(check_not_hosted(installed.home, target.id));
  CIRCULA_TRY(service::check_own_store(installed.config.store));
  CIRCULA_TRY(const auto seller, arguments.has("seller") ? names.organisation(arguments.text("seller"))
                                                         : installed.home.settings.oid);
  folders::FolderStores stores(installed.config.store, {});
  CIRCULA_TRY(const auto ids,
              stores.has(seller) ? stores.of(seller).ids(target.id) : std::vector<folders::FolderId>());
  if (ids.empty())
    return error(
        Code::E_NOT_FOUND,
        UserMessage("the store has no folder of {} for {}; see `circula connector list`", seller, target.id));
  const folders::FolderId id{target.id, target.version == 0 ? ids.back().version : target.version};
  CIRCULA_TRY(const auto now_s, billing_time(names));
  CIRCULA_TRY(const auto deprived,
              check_pruning(names.client(), stores.of(seller), seller, id, before, now_s));
  CIRCULA_TRY(confirm_pruning(shell, before, deprived));
  CIRCULA_TRY(const auto pruned, stores.of(seller).prune(id, before));
  CIRCULA_TRY(Closures(installed.config.store).add_pruning(seller, id, before));
  return pruned;
}

}  // namespace

Result<void> check_not_hosted(const Home& home, const std::string& id) {
  const auto host = read_text(host_note(home, id));
  if (!host) return {};
  return error(
      Code::E_USAGE,
      UserMessage("this home publishes {} at a host; add --to {}, or delete {} to use your own store", id,
                  *host, host_note(home, id)));
}

std::string folder_text(const folders::FolderId& id) {
  return id.version == 0 ? short_id(id.id) : tr("version {} of {}", id.version, short_id(id.id));
}

std::string names_text(const std::vector<std::string>& paths) {
  constexpr std::size_t kNamedMax = 5;
  std::vector<std::string> named;
  for (const std::string& path : std::span(paths).first(std::min(paths.size(), kNamedMax)))
    named.push_back(quoted_text(path));
  if (paths.size() > kNamedMax) named.push_back(tr("and {} more", paths.size() - kNamedMax));
  return fmt::to_string(fmt::join(named, ", "));
}

std::string skipped_text(const std::vector<std::string>& skipped) {
  return tr("Skipped, as the files of tools or credentials: {}", names_text(skipped));
}

Result<HostClient> named_host(Names& names, const Installation& installed, const PublishTarget& target,
                              const Arguments& arguments) {
  folders::FolderStores stores(installed.config.store, {});
  CIRCULA_TRY(const auto revising,
              revising_of(names, stores.of(installed.home.settings.oid), {}, target, arguments));
  return HostClient::make(arguments.text("to"), revising.chain_id, revising.folder, revising.key);
}

Result<folders::Revised> revise_own_folder(Names& names, const Config& config, folders::Source source,
                                           const PublishTarget& target, const Arguments& arguments) {
  CIRCULA_TRY(const auto home, names.client().context().home());
  CIRCULA_TRY(check_not_hosted(home, target.id));
  CIRCULA_TRY(service::check_own_store(config.store));
  CIRCULA_TRY(folders::check_restored(config.store));
  folders::FolderStores stores(config.store, {});
  folders::FolderStore& store = stores.of(home.settings.oid);
  CIRCULA_TRY(const auto revising, revising_of(names, store, std::move(source), target, arguments));
  return folders::revise(store, revising, [&] { return billing_time(names); });
}

Result<int> publish_folder(Shell& shell, const Arguments& arguments) {
  if (arguments.has("publisher") && !arguments.has("to"))
    return error(Code::E_USAGE, "--publisher requires --to");
  CIRCULA_TRY(auto installed, installation_of(shell, arguments));
  Names names(installed.client, installed.home);
  CIRCULA_TRY(const auto target, publish_target(names, arguments));
  CIRCULA_TRY(auto source, folders::Source::scan(arguments.text("FILE"), installed.home.path("digests"),
                                                 arguments.has("follow-links")));
  const std::vector<std::string> skipped = source.skipped;
  CIRCULA_TRY(const auto revised,
              arguments.has("to")
                  ? revise_hosted_folder(shell, names, installed, std::move(source), target, arguments)
                  : revise_own_folder(names, installed.config, std::move(source), target, arguments));
  const folders::Statement& statement = revised.statement;
  const std::string mark = shell.terminal().good(), folder = folder_text(statement.folder);
  std::string text = revised.is_new
                         ? tr("{} Published revision {} for {}\n", mark, statement.n, folder)
                         : tr("{} Nothing has changed since revision {} for {}\n", mark, statement.n, folder);
  text += tr("  Files: {}; bytes: {}\n", statement.files, statement.size_bytes);
  text += tr("  Store: {}\n", arguments.text("to", installed.config.store));
  if (!skipped.empty()) text += "  " + skipped_text(skipped) + "\n";
  boost::json::object answer = revision_view(statement);
  answer.insert({{"unchanged", !revised.is_new}, {"skipped", boost::json::value_from(skipped)}});
  shell.answer("revision", answer, text);
  return 0;
}

Result<int> prune_folder(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"--seller", "--to"}));
  CIRCULA_TRY(auto installed, installation_of(shell, arguments));
  Names names(installed.client, installed.home);
  CIRCULA_TRY(const auto target, publish_target(names, arguments));
  CIRCULA_TRY(const auto before, ordinal_option(arguments, "before"));
  CIRCULA_TRY(const auto pruned, (arguments.has("to") ? prune_at_host : prune_in_store)(
                                     shell, names, installed, target, before, arguments));
  shell.answer("pruning",
               {{"revisions", pruned.revisions}, {"size_bytes", std::to_string(pruned.size_bytes)}},
               tr("{} Pruned revisions: {}; bytes freed: {}\n  Earlier backups still contain them.\n",
                  shell.terminal().good(), pruned.revisions, pruned.size_bytes));
  return 0;
}

Result<int> copy_connector_store(Shell& shell, const Arguments& arguments, bool is_restore) {
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(const auto config, read_config(home, arguments.text("config")));
  const std::string backup = arguments.text("DIR"), &to = is_restore ? config.store : backup;
  std::optional<std::string> closures;
  if (is_restore && arguments.has("closures")) {
    CIRCULA_TRY(closures, Closures::read(arguments.text("closures")));
  }
  service::Repeated repeated;
  const auto close_again = [&]() -> Result<void> {
    const Closures list(config.store);
    CIRCULA_TRY(repeated, list.repeat(closures, std::bind_front(&Closures::apply, &list)));
    return {};
  };
  CIRCULA_TRY(const auto copied, is_restore ? folders::restore(backup, config.store, close_again)
                                            : folders::back_up(config.store, config.bucket, backup));
  Terminal& terminal = shell.terminal();
  boost::json::object answer{{"directory", to},
                             {"files", copied.files},
                             {"size_bytes", std::to_string(copied.size_bytes)},
                             {"damaged", boost::json::value_from(copied.damaged)}};
  if (is_restore)
    answer.insert({{"closures", repeated.closures}, {"may_have_reopened", !repeated.is_complete}});
  shell.answer("connector_copy", answer,
               tr("{} Copied the connector's store to {}\n  New files: {}; bytes: {}\n",
                  copied.damaged.empty() ? terminal.good() : terminal.attention(), to, copied.files,
                  copied.size_bytes));
  if (boost::json::object unused; is_restore && !shell.json()) {
    if (closures) terminal.note(tr("Repeated revocations, withdrawals and prunings: {}", repeated.closures));
    if (!repeated.is_complete)
      terminal.complain(
          tr("warning: API keys and links that were revoked after this backup may work again, and withdrawn "
             "or pruned files may be back. Restore with a complete list in --closures, or ask buyers and "
             "sellers to repeat these steps\n"));
    CIRCULA_TRY(const auto restored, list_folders(config, "", unused));
    if (!restored.empty())
      terminal.complain(
          restored + tr("If a folder had later revisions, recover their statements before you publish again; "
                        "see docs/reference/folders.md.\n"));
  }
  for (const std::string& path : copied.damaged)
    terminal.complain(
        tr("warning: {} is missing or damaged; publish its file or folder again, or take it from a backup\n",
           path));
  return copied.damaged.empty() ? 0 : exit_code(Code::E_DIGEST);
}

Result<std::string> list_folders(const Config& config, const std::string& prefix,
                                 boost::json::object& answer) {
  folders::FolderStores stores(config.store, {});
  CIRCULA_TRY(const auto sellers, stores.sellers());
  boost::json::array views, quotas, damaged;
  std::string text;
  for (const std::string& seller : sellers) {
    folders::FolderStore& store = stores.of(seller);
    if (config.hosting.is_enabled && prefix.empty()) {
      CIRCULA_TRY(const auto used, store.used_bytes());
      const std::uint64_t quota = config.hosting.quota_of(seller);
      quotas.push_back(boost::json::object{
          {"seller", seller}, {"used_bytes", std::to_string(used)}, {"quota_bytes", std::to_string(quota)}});
      text += tr("{} uses {} of {} MiB\n", seller, (used + (1 << 20) - 1) >> 20, quota >> 20);
    }
    CIRCULA_TRY(const auto ids, store.ids());
    for (const folders::FolderId& id : ids) {
      if (!id.id.starts_with(prefix)) continue;
      const auto folder = store.folder(id);
      if (!folder) {
        damaged.emplace_back(id.id);
        text += tr("  Folder for {}: {}\n", folder_text(id), translated(folder.error().detail));
        continue;
      }
      const folders::Statement& newest = (*folder)->chain.all().back();
      const std::set<std::uint32_t>& withdrawn = (*folder)->chain.withdrawn;
      views.emplace_back(revision_view(newest))
          .get_object()
          .insert({{"seller", seller}, {"withdrawn", boost::json::value_from(withdrawn)}});
      text += tr("  Folder for {}: revision {}, published {}. Files: {}; bytes: {}\n", folder_text(id),
                 newest.n, date_text(ledger::format_time(newest.time_s)), newest.files, newest.size_bytes);
      if (!withdrawn.empty())
        text += "    " + tr("Withdrawn revisions: {}", fmt::to_string(fmt::join(withdrawn, ", "))) + "\n";
    }
  }
  answer["folders"] = std::move(views);
  if (!damaged.empty()) answer["damaged"] = std::move(damaged);
  if (config.hosting.is_enabled) answer["sellers"] = std::move(quotas);
  return text;
}

}  // namespace circula::cli::connector
