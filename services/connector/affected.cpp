#include "services/connector/affected.h"

#include "client/nodes/subjects.h"
#include "services/connector/courier.h"

namespace circula::cli::connector {
namespace {

// `query` ends where the organisation's id belongs.
Result<std::vector<ListedSubject<ledger::proto::ContractState>>> own_sales(NodeClient& client,
                                                                           const std::string& query) {
  CIRCULA_TRY(const auto home, client.context().home());
  CIRCULA_TRY(client.open_session());
  CIRCULA_TRY(auto sales, list_subjects<ledger::proto::ContractState>(client, query + home.settings.oid,
                                                                      Amounts::kUnused));
  std::erase_if(sales, [&](const auto& sale) { return sale.state.seller() != home.settings.oid; });
  return sales;
}

}  // namespace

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

}  // namespace circula::cli::connector
