#include "services/connector/affected.h"

#include <fmt/ranges.h>
#include "client/drafts/hazards.h"
#include "client/nodes/subjects.h"
#include "services/connector/courier.h"

namespace circula::cli::connector {
namespace {

// `query` ends where the organisation's id belongs.
using Sales = std::vector<ListedSubject<ledger::proto::ContractState>>;

Result<Sales> sales_of(NodeClient& client, const std::string& query, const std::string& seller) {
  CIRCULA_TRY(client.open_session());
  CIRCULA_TRY(auto sales,
              list_subjects<ledger::proto::ContractState>(client, query + seller, Amounts::kUnused));
  std::erase_if(sales, [&](const auto& sale) { return sale.state.seller() != seller; });
  return sales;
}

Result<Sales> own_sales(NodeClient& client, const std::string& query) {
  CIRCULA_TRY(const auto home, client.context().home());
  return sales_of(client, query, home.settings.oid);
}

// The revision that a milestone has delivered or is about to, unless the buyer has accepted it.
std::uint32_t unaccepted_revision(const Deal& deal, const folders::Chain& chain, std::uint32_t n,
                                  bool is_period) {
  const auto status = deal.milestone(n)->status();
  if (status == ledger::proto::CONTRACT_STATUS_DELIVERED) return delivered_revision(deal, chain, n);
  const bool is_running =
      status == ledger::proto::CONTRACT_STATUS_FUNDED || status == ledger::proto::CONTRACT_STATUS_DELIVERING;
  return is_period && is_running && !deal.milestone(n)->rejected() ? last_revision_of_period(deal, chain, n)
                                                                   : 0;
}

}  // namespace

boost::json::value milestones_view(const Result<AffectedMilestones>& milestones) {
  if (!milestones) return nullptr;
  boost::json::array view;
  for (const AffectedMilestone& one : *milestones)
    view.push_back(
        boost::json::object{{"contract", one.contract}, {"milestone", one.milestone}, {"buyer", one.buyer}});
  return view;
}

Result<AffectedMilestones> milestones_awaiting(NodeClient& client, const Store& store, const std::string& id,
                                               const Publication& file) {
  CIRCULA_TRY(const auto sales, own_sales(client, "/v1/tasks?kind=contract&limit=1000&for="));
  AffectedMilestones affected;
  for (const auto& sale : sales) {
    const std::string contract = sale.id, title = sold_title(sale.view);
    const std::vector<std::uint32_t> milestones = milestones_to_deliver(sale.view);
    if ((id != contract && id != title) || milestones.empty()) continue;
    CIRCULA_TRY(const auto deal, prove_deal(client, contract));
    CIRCULA_TRY(auto for_contract, store.publications(contract));
    CIRCULA_TRY(auto for_title, store.publications(title));
    (id == contract ? for_contract : for_title).push_back(file);
    const auto first = std::ranges::find_if(milestones, [&](std::uint32_t n) {
      return awaits_connector(deal, n) && file_for_milestone(deal, n, for_contract, for_title) == file;
    });
    if (deal.allows_files() && first != milestones.end())
      affected.push_back({contract, *first, deal.recipient});
  }
  return affected;
}

Result<void> check_no_stranded_buyers(NodeClient& client, const std::string& product, std::uint32_t version) {
  if (version < 2) return {};
  CIRCULA_TRY(const auto sales, own_sales(client, "/v1/tasks?kind=contract&limit=1000&for="));
  std::vector<std::string> stranded;
  std::uint32_t theirs = 0;
  for (const auto& sale : sales) {
    if (sold_title(sale.view) != product || milestones_to_deliver(sale.view).empty()) continue;
    CIRCULA_TRY(const auto deal, prove_deal(client, sale.id));
    if (deal.title_version >= version || !deal.allows_files()) continue;
    stranded.push_back(sale.id);
    theirs = deal.title_version;
  }
  if (stranded.empty()) return {};
  return check_accepted(
      client.context(), "stranded_buyers",
      UserMessage("version {} would not reach these paid contracts for earlier versions: {}; publish "
                  "for each version, with --product-version {} and --product-version {}",
                  version, fmt::to_string(fmt::join(stranded, ", ")), theirs, version));
}

Result<AffectedMilestones> milestones_deprived(NodeClient& client, const Store& store,
                                               const PublicationsById& withdrawn) {
  CIRCULA_TRY(const auto sales, own_sales(client, "/v1/related?kind=contract&limit=1000&to=org/"));
  AffectedMilestones affected;
  for (const auto& sale : sales) {
    const std::string contract = sale.id, title = sold_title(sale.view);
    Publications files;
    for (const auto& [id, publications] : withdrawn) {
      if (id == contract || id == title) files.insert(files.end(), publications.begin(), publications.end());
    }
    if (files.empty()) continue;
    const auto deal = prove_deal(client, contract);
    if (!deal && deal.error().code == Code::E_TERMS) continue;  // no connector delivers it
    if (!deal) return deal.error();
    for (std::uint32_t n = 1; deal->milestone(n) != nullptr; ++n) {
      const auto* delivered = deal->delivered_file(n);
      const auto file = std::ranges::find_if(files, [&](const Publication& one) {
        return delivered != nullptr && one.digest.text() == delivered->content().digest();
      });
      if (file == files.end()) continue;
      CIRCULA_TRY(const bool is_served, store.serves(contract, title, file->digest));
      if (!is_served) affected.push_back({contract, n, deal->recipient});
    }
  }
  return affected;
}

Result<std::set<std::uint32_t>> revisions_to_withdraw(const folders::FolderStore& store,
                                                      const folders::Folder& folder, const std::string& path,
                                                      std::uint64_t n) {
  if (path.empty() == (n == 0)) return error(Code::E_USAGE, "name either a file's path or a revision");
  if (path.empty()) {
    const auto revision = static_cast<std::uint32_t>(std::min<std::uint64_t>(n, UINT32_MAX));
    if (folder.keeps(revision)) return std::set{revision};
    return error(Code::E_NOT_FOUND,
                 UserMessage("revision {} does not exist, or is already withdrawn or pruned", n));
  }
  CIRCULA_TRY(auto revisions, store.revisions_with(folder, path));
  if (!revisions.empty()) return revisions;
  return error(
      Code::E_NOT_FOUND,
      UserMessage("no served revision has {}; give its whole path within the folder", quoted_text(path)));
}

Result<AffectedMilestones> milestones_reached(NodeClient& client, const std::string& seller,
                                              const folders::Folder& folder,
                                              const std::set<std::uint32_t>& revisions) {
  CIRCULA_TRY(const auto sales, sales_of(client, "/v1/related?kind=contract&limit=1000&to=org/", seller));
  Subscriptions subscriptions;
  AffectedMilestones affected;
  for (const auto& sale : sales) {
    if ((sale.id != folder.id.id && sold_title(sale.view) != folder.id.id) || sale.state.exchange().empty())
      continue;
    CIRCULA_TRY(const auto deal, prove_deal(client, sale.id));
    CIRCULA_TRY(const bool is_subscription, subscriptions.includes(client, deal, folder));
    std::uint32_t covered = 0;
    for (const auto& [n, delivery] : deal.deliveries) {
      const bool is_period = is_subscription && n > 1;
      const std::uint32_t last = std::max(delivered_revision(deal, folder.chain, n),
                                          is_period ? folder.chain.last_before(period_end(deal, n)) : 0);
      const auto first_withdrawn = revisions.lower_bound(is_period ? covered + 1 : last);
      if (first_withdrawn != revisions.end() && *first_withdrawn <= last)
        affected.push_back({deal.id, n, deal.recipient});
      covered = std::max(covered, last);
    }
  }
  return affected;
}

Result<std::vector<std::string>> check_pruning(NodeClient& client, folders::FolderStore& store,
                                               const std::string& seller, const folders::FolderId& id,
                                               std::uint32_t before, ledger::Seconds now_s) {
  CIRCULA_TRY(const auto folder, store.folder(id));
  if (folder->chain.newest() == 0)
    return error(Code::E_NOT_FOUND, UserMessage("no folder is published for {}", id.id));
  if (const std::uint32_t served = folder->chain.newest_served();
      before > (folder->keeps(served) ? served : folder->chain.newest()))
    return error(
        Code::E_USAGE,
        UserMessage("the newest revision, {}, cannot be pruned; publish a corrected one first", served));
  const auto is_lost = [&](std::uint32_t revision) { return folder->keeps(revision) && revision < before; };
  CIRCULA_TRY(const auto sales, sales_of(client, "/v1/related?kind=contract&limit=1000&to=org/", seller));
  Subscriptions subscriptions;
  std::vector<std::string> deprived;
  for (const auto& sale : sales) {
    if ((sale.id != id.id && sold_title(sale.view) != id.id) || sale.state.exchange().empty()) continue;
    CIRCULA_TRY(const auto deal, prove_deal(client, sale.id));
    CIRCULA_TRY(const bool is_subscription, subscriptions.includes(client, deal, *folder));
    std::vector<std::uint32_t> delivered;
    for (std::uint32_t n = 1; deal.milestone(n) != nullptr; ++n) {
      if (deal.delivered_file(n) != nullptr) delivered.push_back(n);
      if (is_lost(unaccepted_revision(deal, folder->chain, n, is_subscription && n > 1)))
        return error(Code::E_STATE,
                     UserMessage("milestone {} of {} needs an earlier revision; prune it after the "
                                 "buyer has accepted",
                                 n, deal.id));
    }
    if (now_s < deal.end_s &&
        is_lost(readable_revisions(deal, folder->chain, delivered, is_subscription).newest))
      deprived.push_back(deal.id);
  }
  return deprived;
}

}  // namespace circula::cli::connector
