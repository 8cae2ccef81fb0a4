#include "services/connector/served.h"

#include <algorithm>

#include "client/nodes/subjects.h"
#include "crypto/try.h"

namespace circula::cli::connector {
namespace {

bool awaits_payment(const ledger::proto::MilestoneState& milestone) {
  return milestone.status() == ledger::proto::CONTRACT_STATUS_DELIVERED ||
         (milestone.status() == ledger::proto::CONTRACT_STATUS_ACCEPTED && milestone.deemed());
}

Result<void> check_revision_served(folders::FolderStore& store, const std::string& id,
                                   const crypto::Digest& digest) {
  CIRCULA_TRY(const auto versions, store.ids(id));
  for (const folders::FolderId& version : versions) {
    CIRCULA_TRY(const auto folder, store.folder(version));
    if (const std::uint32_t n = folder->chain.number_of(digest.text()); folder->keeps(n))
      return store.check_complete(*folder->chain.at(n));
  }
  return error(Code::E_NOT_FOUND, "the file is not published");
}

}  // namespace

Result<void> check_served(Site& site, const std::string& seller, const std::string& contract,
                          const std::string& title, const crypto::Digest& digest) {
  Result<void> served;
  for (const std::string& id : {contract, title}) {
    CIRCULA_TRY(const auto files, seller == site.oid() ? site.store.publications(id) : Publications());
    if (const auto file =
            newest_matching(files, [&](const Publication& one) { return one.digest == digest; })) {
      CIRCULA_TRY(site.store.open(*file));
      return {};
    }
    served = check_revision_served(site.folders.of(seller), id, digest);
    if (served || served.error().code != Code::E_NOT_FOUND) break;
  }
  return served;
}

Result<std::vector<Problem>> UnservedDeliveries::find(NodeClient& client) {
  CIRCULA_TRY(auto sellers, site_.folders.sellers());
  std::erase_if(sellers,
                [&](const std::string& seller) { return seller == site_.oid() || !site_.serves(seller); });
  sellers.push_back(site_.oid());
  std::map<std::string, Deal> deals;
  std::vector<Problem> found;
  for (const std::string& seller : sellers) {
    CIRCULA_TRY(find_of(client, seller, deals, found));
  }
  deals_ = std::move(deals);
  return found;
}

Result<void> UnservedDeliveries::find_of(NodeClient& client, const std::string& seller,
                                         std::map<std::string, Deal>& deals, std::vector<Problem>& found) {
  CIRCULA_TRY(const auto sales,
              list_subjects<ledger::proto::ContractState>(
                  client, "/v1/related?kind=contract&open=1&limit=1000&to=org/" + seller, Amounts::kUnused));
  std::map<std::pair<std::string, crypto::Digest>, bool>
      is_served;  // by title, because many buyers get one file
  for (const auto& [id, state, view] : sales) {
    if (state.seller() != seller || state.exchange().empty() ||
        std::ranges::none_of(state.milestones(), awaits_payment))
      continue;
    Deal& deal = deals[id] = deals_[id];
    if (deal.version < number_at(view, "version") || deal.version == 0) {
      CIRCULA_TRY(deal, prove_deal(client, id));
    }
    for (const auto& [n, delivery] : deal.deliveries) {
      if (deal.delivered_file(n) == nullptr || !awaits_payment(*deal.milestone(n)) ||
          delivery.is_acknowledged || delivery.start.provider_process() != process_)
        continue;
      const auto digest = crypto::Digest::from(crypto::as_bytes(delivery.complete.content().digest()));
      bool& served = is_served[{sold_title(view), digest}];
      served = served || check_served(site_, seller, id, sold_title(view), digest);
      if (!served)
        found.push_back(
            {ProblemKind::kUnserved, id,
             error(Code::E_NOT_FOUND,
                   UserMessage(
                       "the file of milestone {} was withdrawn or lost before the buyer acknowledged it; "
                       "publish it again, or ask the buyer to reject the delivery before {}",
                       n, ledger::format_time(deal.milestone(n)->accept_until_s())))});
    }
  }
  return {};
}

}  // namespace circula::cli::connector
