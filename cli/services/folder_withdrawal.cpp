#include "cli/services/folder_withdrawal.h"

#include <fmt/format.h>
#include <boost/json/value_from.hpp>

#include "cli/services/folder_commands.h"
#include "cli/services/store_commands.h"
#include "crypto/try.h"
#include "ledger/values/object_id.h"
#include "services/common/connector_responses.h"
#include "services/connector/affected.h"
#include "services/connector/closures.h"

namespace circula::cli::connector {
namespace {

using Revisions = std::set<std::uint32_t>;

Result<void> confirm_withdrawal(Shell& shell, const folders::FolderId& id, const Revisions& revisions) {
  CIRCULA_TRY(const bool is_confirmed,
              shell.terminal().confirm(
                  tr("These revisions of {} will be deleted, and no buyer can download them again: {}\n",
                     folder_text(id), fmt::to_string(fmt::join(revisions, ", "))),
                  tr("Withdraw them?")));
  return is_confirmed ? Result<void>() : declined("nothing was withdrawn");
}

int report_withdrawal(Shell& shell, Names& names, const Revisions& revisions,
                      const Result<AffectedMilestones>& reached) {
  shell.answer(
      "revision_withdrawal",
      {{"revisions", boost::json::value_from(revisions)}, {"delivered", milestones_view(reached)}},
      shell.terminal().good() + " " +
          tr("Withdrawn revisions: {}", fmt::to_string(fmt::join(revisions, ", "))) + "\n" +
          tr("  Correct the folder, and publish it again. Earlier backups still contain its files.\n") +
          deprived_text(names, reached));
  return 0;
}

Revisions revisions_in(const api::RevisionWithdrawal& answer) {
  const api::Numbers numbers = answer.revisions();
  return {numbers.begin(), numbers.end()};
}

Result<AffectedMilestones> milestones_in(const api::RevisionWithdrawal& answer) {
  if (const boost::json::value* listed = answer.json().if_contains("delivered");
      !listed || !listed->is_array())
    return error(Code::E_UNAVAILABLE, "the connector cannot reach the ledger");
  AffectedMilestones milestones;
  for (const api::ReachedMilestone& one : answer.delivered()) {
    CIRCULA_TRY(ledger::parse_object_id(ledger::ObjectKind::kContract, one.contract()));
    milestones.push_back(
        {one.contract(), static_cast<std::uint32_t>(one.milestone()), code_text(one.buyer())});
  }
  return milestones;
}

Result<int> delete_uploads(Shell& shell, HostClient& host) {
  CIRCULA_TRY(
      const bool is_confirmed,
      shell.terminal().confirm(tr("This includes the uploads of products that await their registration.\n"),
                               tr("Delete all your uploads that no revision uses?")));
  if (!is_confirmed) return declined("nothing was withdrawn");
  CIRCULA_TRY(const auto answer, host.delete_uploads());
  const std::uint64_t size_bytes = number_at(answer, "size_bytes");
  shell.answer("upload_deletion", {{"size_bytes", std::to_string(size_bytes)}},
               tr("{} Deleted the unused uploads. Bytes freed: {}\n", shell.terminal().good(), size_bytes));
  return 0;
}

Result<int> withdraw_at_host(Shell& shell, Names& names, const Installation& installed,
                             std::uint64_t revision, const Arguments& arguments) {
  if (!arguments.has("for")) return error(Code::E_USAGE, "--to requires --for");
  CIRCULA_TRY(const auto target, publish_target(names, arguments));
  CIRCULA_TRY(auto host, named_host(names, installed, target, arguments));
  if (arguments.has("uploads")) return delete_uploads(shell, host);
  CIRCULA_TRY(const auto review, host.withdraw(arguments.text("FILE"), revision, true));
  CIRCULA_TRY(confirm_withdrawal(shell, {target.id, target.version}, revisions_in(review)));
  CIRCULA_TRY(const auto answer, host.withdraw(arguments.text("FILE"), revision, false));
  return report_withdrawal(shell, names, revisions_in(answer), milestones_in(answer));
}

struct Match {
  std::string seller;
  folders::FolderPtr folder;
  Revisions revisions;
};

// Needs no node. A damaged folder serves nothing, so it is ignored.
Result<std::vector<Match>> matches_in(folders::FolderStores& stores, std::uint64_t revision,
                                      const Arguments& arguments) {
  CIRCULA_TRY(const auto version, arguments.number("product-version", 0));
  CIRCULA_TRY(const auto sellers, stores.sellers());
  std::vector<Match> matches;
  for (const std::string& seller : sellers) {
    folders::FolderStore& store = stores.of(seller);
    CIRCULA_TRY(const auto ids, store.ids());
    for (const folders::FolderId& id : ids) {
      if (!id.id.starts_with(arguments.id("for")) || (version != 0 && version != id.version)) continue;
      const auto folder = store.folder(id);
      const auto revisions =
          folder ? revisions_to_withdraw(store, **folder, arguments.text("FILE"), revision) : folder.error();
      if (revisions) matches.push_back({seller, *folder, *revisions});
    }
  }
  return matches;
}

}  // namespace

Result<std::optional<int>> withdraw_revisions(Shell& shell, Installation& installed,
                                              const Arguments& arguments) {
  if (arguments.has("FILE") + arguments.has("revision") + arguments.has("uploads") != 1)
    return error(Code::E_USAGE, "specify exactly one of FILE, --revision and --uploads");
  if (arguments.has("uploads") && !arguments.has("to"))
    return error(Code::E_USAGE, "--uploads requires --to");
  CIRCULA_TRY(const auto revision, arguments.number("revision", 0));
  Names names(installed.client, installed.home);
  if (arguments.has("to")) {
    CIRCULA_TRY(const int status, withdraw_at_host(shell, names, installed, revision, arguments));
    return std::optional(status);
  }

  folders::FolderStores stores(installed.config.store, {});
  CIRCULA_TRY(const auto matches, matches_in(stores, revision, arguments));
  if (matches.empty() && arguments.has("FILE")) return std::optional<int>();
  if (matches.size() != 1)
    return error(
        matches.empty() ? Code::E_NOT_FOUND : Code::E_USAGE,
        UserMessage(
            "{} folders match; choose one from `circula connector list`, with --for and --product-version",
            matches.size()));
  const auto& [seller, folder, revisions] = matches.front();
  CIRCULA_TRY(check_not_hosted(installed.home, folder->id.id));
  CIRCULA_TRY(service::check_own_store(installed.config.store));
  CIRCULA_TRY(confirm_withdrawal(shell, folder->id, revisions));
  CIRCULA_TRY(Closures(installed.config.store).withdraw(stores.of(seller), seller, folder->id, revisions));
  return std::optional(report_withdrawal(shell, names, revisions,
                                         milestones_reached(installed.client, seller, *folder, revisions)));
}

}  // namespace circula::cli::connector
