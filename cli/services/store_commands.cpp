#include "cli/services/store_commands.h"

#include <boost/json.hpp>
#include <filesystem>
#include <set>

#include "cli/services/folder_commands.h"
#include "cli/services/folder_withdrawal.h"
#include "cli/shell/shell.h"
#include "client/drafts/hazards.h"
#include "client/files/data_digest_file.h"
#include "client/nodes/subjects.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "services/connector/affected.h"

namespace circula::cli::connector {
namespace {

constexpr std::size_t kShortDigestDigits = 12;

bool is_for_date(const Publication& file) { return ledger::parse_date(file.period).has_value(); }

std::string short_digest(const Publication& file) {
  return crypto::to_hex(file.digest.view()).substr(0, kShortDigestDigits);
}

std::string audience_text(const std::string& id, const Publication& file) {
  if (file.milestone != 0) return tr("milestone {} of {}", file.milestone, id);
  std::string title = file.version == 0 ? id : tr("version {} of {}", file.version, id);
  if (file.period.empty()) return title;
  return is_for_date(file) ? tr("{}, milestones due on {}", title, file.period)
                           : tr("{}, milestones due in {}", title, file.period);
}

boost::json::object publication_view(const std::string& id, const Publication& file) {
  return {{"for", id},
          {"name", file.name},
          {"version", file.version},
          {"month", is_for_date(file) ? "" : file.period},
          {"date", is_for_date(file) ? file.period : ""},
          {"milestone", file.milestone},
          {"size_bytes", std::to_string(file.size_bytes)},
          {"digest", crypto::to_hex(file.digest.view())},
          {"salted", file.salt.has_value()}};
}

// The current publication for the same milestones as `file`.
std::optional<Publication> current_in_place_of(const Publications& all, const Publication& file) {
  return newest_matching(all, [&](const Publication& one) {
    return one.version == file.version && one.period == file.period && one.milestone == file.milestone;
  });
}

std::string milestones_text(Names& names, const AffectedMilestones& milestones) {
  std::vector<std::vector<std::string>> rows;
  for (const AffectedMilestone& one : milestones)
    rows.push_back(
        {tr("milestone {} of {}", one.milestone, short_id(one.contract)), names.described(one.buyer)});
  return aligned_rows(rows, 4);
}

std::string unlisted_orders_text(const Error& failure) {
  return tr("  The affected orders could not be listed: {}\n", shown_sentence(translated(failure.detail)));
}

std::string publication_review(Names& names, const std::string& id, const Publication& file,
                               const std::optional<Publication>& replaced,
                               const Result<AffectedMilestones>& waiting) {
  std::string text =
      tr("Publishing {} for {}\n", quoted_text(file.name), audience_text(names.titled(id), file));
  if (const auto contract = file.milestone != 0 ? names.subject("contract/" + id) : boost::json::object();
      contract && !sold_title(*contract).empty())
    text += tr("  Product: {}\n", names.titled(sold_title(*contract)));
  if (replaced)
    text +=
        tr("  It replaces {} ({}) in later deliveries. To deliver several files, publish their directory.\n",
           quoted_text(replaced->name), short_digest(*replaced));
  if (!waiting) return text + unlisted_orders_text(waiting.error());
  return text + tr("  Waiting orders that receive it: {}\n", waiting->size()) +
         milestones_text(names, *waiting);
}

// Resolves --for in the store, so that a file can be withdrawn while no node responds.
Result<PublicationsById> selected_publications(const Store& store, const Arguments& arguments) {
  CIRCULA_TRY(auto ids, store.ids());
  const std::string typed = arguments.id("for");
  std::erase_if(ids, [&](const std::string& id) { return !id.starts_with(typed); });
  if (arguments.has("for") && ids.size() != 1)
    return error(ids.empty() ? Code::E_NOT_FOUND : Code::E_USAGE,
                 UserMessage("{} matches {} ids in the store; choose one from `circula connector list`",
                             quoted_text(typed), ids.size()));
  PublicationsById selected;
  for (const std::string& id : ids) {
    CIRCULA_TRY(selected[id], store.publications(id));
  }
  return selected;
}

// The publications of the content that has this name or digest, under any name. Includes withdrawn ones, so that the
// command can be repeated.
Result<PublicationsById> publications_of_file(PublicationsById all, const std::string& typed) {
  const std::string name = std::filesystem::path(typed).filename();
  std::set<crypto::Digest> contents;
  for (const auto& [id, files] : all) {
    for (const Publication& file : files) {
      if (file.name == name ||
          (typed.size() >= kShortDigestDigits && crypto::to_hex(file.digest.view()).starts_with(typed)))
        contents.insert(file.sha256);
    }
  }
  if (contents.size() != 1)
    return error(contents.empty() ? Code::E_NOT_FOUND : Code::E_USAGE,
                 UserMessage("{} matches {} published files; choose a digest from `circula connector list`",
                             quoted_text(typed), contents.size()));
  for (auto& [id, files] : all)
    std::erase_if(files, [&](const Publication& file) { return !contents.contains(file.sha256); });
  std::erase_if(all, [](const auto& one) { return one.second.empty(); });
  return all;
}

// Names the file that takes each publication's place, because a running connector delivers it at once.
std::string withdrawal_review(const PublicationsById& all, const PublicationsById& withdrawn) {
  std::string text;
  for (const auto& [id, files] : withdrawn) {
    Publications rest = all.at(id);
    for (const Publication& file : files) std::erase(rest, file);
    for (const Publication& file : files) {
      text += tr("Withdrawing {} ({}) from {}\n", quoted_text(file.name), short_digest(file),
                 audience_text(short_id(id), file));
      const auto next = current_in_place_of(rest, file);
      text += next ? tr("  Later deliveries use {} ({}).\n", quoted_text(next->name), short_digest(*next))
                   : tr("  No file takes its place. Publish the correct one.\n");
    }
  }
  return text;
}

// Asks only at a terminal. With --json, stderr is otherwise reserved for errors.
bool is_agreed(Shell& shell, const std::string& review, const std::string& question) {
  if (shell.terminal().is_interactive()) return shell.terminal().ask_person(review, question);
  shell.terminal().note(review);
  return true;
}

}  // namespace

std::string deprived_text(Names& names, const Result<AffectedMilestones>& deprived) {
  std::string text = deprived ? tr("  Deliveries that lose the file: {}\n", deprived->size()) +
                                    milestones_text(names, *deprived)
                              : unlisted_orders_text(deprived.error());
  if (deprived && deprived->empty()) return text;
  return text +
         tr("  Ask each buyer to delete its copy and reject the delivery; the connector then delivers the "
            "correct file.\n") +
         tr("  If a buyer has already accepted, send it the correct file yourself, or refund it.\n");
}

Result<int> publish_for_connector(Shell& shell, const Arguments& arguments) {
  const std::string path = arguments.text("FILE");
  if (std::filesystem::is_directory(path) || arguments.has("to")) return publish_folder(shell, arguments);
  for (const char* option : {"--allow-shrink", "--follow-links", "--key", "--publisher"}) {
    if (arguments.has(option + 2))
      return error(Code::E_USAGE, UserMessage("{} applies only to a folder", option));
  }
  CIRCULA_TRY(auto installed, installation_of(shell, arguments));
  Names names(installed.client, installed.home);
  Store store(installed.config.store);
  CIRCULA_TRY(const auto target, publish_target(names, arguments));
  CIRCULA_TRY(auto file, plan_publication(names, path, target));
  CIRCULA_TRY(service::check_own_store(installed.config.store));
  folders::FolderStores stores(installed.config.store, {});
  CIRCULA_TRY(const auto folder, stores.of(installed.home.settings.oid).folder({target.id, file.version}));
  if (folder->newest_for.contains({file.milestone, file.period}))
    return error(Code::E_STATE,
                 UserMessage("a folder is published for {}, and takes precedence; put the file into its "
                             "directory, and publish that",
                             target.id));
  CIRCULA_TRY(const auto earlier, store.publications(target.id));
  // The review needs the digest only to recognise earlier content, and a large file takes long to hash.
  if (std::ranges::count(earlier, file.size_bytes, &Publication::size_bytes) != 0) {
    CIRCULA_TRY(file.digest, file.salt ? salted_digest(path, *file.salt) : plain_digest(path));
  }
  auto replaced = current_in_place_of(earlier, file);
  if (replaced && replaced->digest == file.digest && replaced->name == file.name) replaced.reset();
  if (replaced && replaced->name != file.name) {
    CIRCULA_TRY(check_accepted(
        shell, "replaced_file",
        UserMessage("buyers would get {} instead of {}; to deliver both, publish their directory, or "
                    "to correct a mistake, run `circula connector withdraw` first",
                    quoted_text(file.name), quoted_text(replaced->name))));
  }
  const auto waiting = milestones_awaiting(installed.client, store, target.id, file);
  if (!is_agreed(shell, publication_review(names, target.id, file, replaced, waiting),
                 tr("Publish this file?")))
    return declined("nothing was published");
  CIRCULA_TRY(file, store.publish(path, target.id, file));

  std::string text = tr("{} Published {} for {}\n  Size: {} bytes\n  Digest: {}\n", shell.terminal().good(),
                        quoted_text(file.name), audience_text(target.id, file), file.size_bytes,
                        crypto::to_hex(file.digest.view()));
  text += tr("  Store: {}\n", installed.config.store);
  if (file.salt) text += tr("  This is personal data, so the digest is salted with {}.\n", path + ".salt");
  boost::json::object answer = publication_view(target.id, file);
  if (replaced) answer["replaces"] = publication_view(target.id, *replaced);
  answer["waiting"] = milestones_view(waiting);
  shell.answer("publication", answer, text);
  return 0;
}

Result<int> list_publications(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto installed, installation_of(shell, arguments));
  boost::json::object answer;
  CIRCULA_TRY(const auto folders, list_folders(installed.config, arguments.id("for"), answer));
  auto selected = selected_publications(Store(installed.config.store), arguments);
  if (!selected && selected.error().code == Code::E_NOT_FOUND && !folders.empty())
    selected = PublicationsById();
  CIRCULA_TRY(const auto all, std::move(selected));
  boost::json::array views;
  std::vector<std::vector<std::string>> rows;
  for (const auto& [id, files] : all) {
    for (const Publication& file : files) {
      const bool is_current = current_in_place_of(files, file) == file;
      boost::json::object view = publication_view(id, file);
      view["status"] = file.is_withdrawn ? "withdrawn" : is_current ? "current" : "replaced";
      views.push_back(std::move(view));
      rows.push_back({short_digest(file),
                      file.is_withdrawn ? tr("Withdrawn")
                      : is_current      ? tr("Current")
                                        : tr("Replaced"),
                      quoted_text(file.name), audience_text(short_id(id), file)});
    }
  }
  answer["publications"] = std::move(views);
  const std::string text = aligned_rows(rows, 0) + folders;
  shell.answer("publications", answer,
               text.empty() ? tr("No file is published in {}.\n", installed.config.store) : text);
  return 0;
}

Result<int> withdraw_publications(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto installed, installation_of(shell, arguments));
  Store store(installed.config.store);
  const auto selected = selected_publications(store, arguments);
  const auto single = selected ? publications_of_file(*selected, arguments.text("FILE")) : selected.error();
  const bool is_served = single && std::ranges::any_of(*single, [](const auto& one) {
                           return std::ranges::count(one.second, false, &Publication::is_withdrawn) != 0;
                         });
  if (!is_served || arguments.has("to") || arguments.has("revision") || arguments.has("uploads")) {
    CIRCULA_TRY(const auto status, withdraw_revisions(shell, installed, arguments));
    if (status) return *status;
  }
  if (!single) return single.error();
  const PublicationsById &all = *selected, &withdrawn = *single;
  if (!is_agreed(shell, withdrawal_review(all, withdrawn), tr("Withdraw this file?")))
    return declined("nothing was withdrawn");
  boost::json::array views;
  for (const auto& [id, files] : withdrawn) {
    CIRCULA_TRY(store.withdraw(id, files.front().sha256));
    for (const Publication& file : files) views.push_back(publication_view(id, file));
  }
  Names names(installed.client, installed.home);
  const auto deprived = milestones_deprived(installed.client, store, withdrawn);
  shell.answer(
      "publication_withdrawal",
      {{"publications", std::move(views)}, {"delivered", milestones_view(deprived)}},
      tr("{} Withdrew {}\n", shell.terminal().good(), quoted_text(withdrawn.begin()->second.front().name)) +
          deprived_text(names, deprived));
  return 0;
}

}  // namespace circula::cli::connector
