#include "services/connector/stock.h"

#include <algorithm>

#include "client/nodes/subjects.h"
#include "ledger/controls/mandate.h"
#include "ledger/market/listing.pb.h"
#include "node/runtime/clock.h"
#include "services/connector/closures.h"
#include "services/connector/mandates.h"
#include "services/connector/site.h"

namespace circula::cli::connector {
namespace {

// The search takes at most a hundredth of the time.
constexpr std::uint64_t kStockRestMsMin = 10'000, kStockRestMsMax = 600'000;

bool has_stock(Site& site, const MissingStock::Item& item) {
  folders::FolderStore& store = site.folders.of(item.seller);
  const auto folder = store.folder({item.product, item.version});
  const std::uint32_t n = folder ? (*folder)->chain.newest_served() : 0;
  return folder && (*folder)->keeps(n) && store.check_complete(*(*folder)->chain.at(n));
}

// Of the last week.
boost::json::array recent_withdrawals(Site& site) {
  boost::json::array found;
  const auto sellers = site.folders.sellers();
  for (const std::string& seller : sellers ? *sellers : std::vector<std::string>()) {
    const folders::FolderStore& store = site.folders.of(seller);
    const auto ids = store.ids();
    for (const folders::FolderId& id : ids ? *ids : std::vector<folders::FolderId>()) {
      const bool is_recent =
          store.withdrawal_time_s(id) > service::wall_seconds() - 7 * ledger::kSecondsPerDay;
      if (const auto revisions = store.withdrawn(id); is_recent && revisions && id.version != 0)
        found.push_back(boost::json::object{
            {"product", id.id}, {"version", id.version}, {"revisions", revisions->size()}});
    }
  }
  return found;
}

Result<std::vector<MissingStock::Item>> find_missing_stock(Site& site, NodeClient& client,
                                                           ledger::Seconds now_s) {
  CIRCULA_TRY(const auto mandates, delivery_mandates(client, {}, site.oid()));
  std::set<std::pair<std::string, std::string>> hosted;  // sellers and products
  for (const auto& [id, mandate] : mandates) {
    if (!ledger::is_mandate_in_force(mandate, now_s)) continue;
    for (const std::string& product : mandate.terms().products())
      hosted.emplace(mandate.terms().principal(),
                     ledger::object_text(ledger::ObjectKind::kProduct,
                                         ledger::ObjectId::from(crypto::as_bytes(product))));
  }
  std::vector<MissingStock::Item> missing;
  for (const auto& [seller, product] : hosted) {
    CIRCULA_TRY(const auto listings,
                list_subjects<ledger::proto::ListingState>(
                    client, "/v1/related?kind=listing&limit=1000&to=product/" + product, Amounts::kUnused));
    for (const auto& [id, listing, view] : listings) {
      const MissingStock::Item item{seller, id, product, listing.product_version()};
      if (listing.exchange() == site.oid() && listing.status() == ledger::proto::LISTING_STATUS_LISTED &&
          !has_stock(site, item))
        missing.push_back(item);
    }
  }
  return missing;
}

}  // namespace

void MissingStock::check(Site& site, NodeClient& client, ledger::Seconds now_s) {
  const std::uint64_t began_ms = node::mono_ms();
  if (began_ms < next_search_ms_) return;
  auto found = find_missing_stock(site, client, now_s);
  if (!found) return;  // the courier reports the outage
  std::vector<Problem> problems;
  for (const Item& item : *found)
    problems.push_back(
        {ProblemKind::kNoFile, item.listing,
         error(Code::E_NOT_FOUND, UserMessage("the store has no complete folder for version {} of {}; {} "
                                              "must upload it again, or delist it",
                                              item.version, item.product, item.seller))});
  site.problems.report("stock", std::move(problems));
  next_search_ms_ =
      node::mono_ms() + std::clamp((node::mono_ms() - began_ms) * 100, kStockRestMsMin, kStockRestMsMax);
  boost::json::array withdrawals = recent_withdrawals(site);
  const ledger::Seconds reopened_s = Closures(site.config.store).reopened_s();
  const node::Lock lock(mutex_);
  items_ = *std::move(found);
  withdrawals_ = std::move(withdrawals);
  reopened_s_ = reopened_s;
}

void MissingStock::forget(const std::string& product, std::uint32_t version) {
  const node::Lock lock(mutex_);
  if (std::erase_if(
          items_, [&](const Item& item) { return item.product == product && item.version == version; }) != 0)
    search_soon();
}

boost::json::object MissingStock::view() const {
  const node::Lock lock(mutex_);
  boost::json::array listings;
  for (const Item& item : items_)
    listings.push_back(
        boost::json::object{{"listing", item.listing}, {"product", item.product}, {"seller", item.seller}});
  return {{"listings", std::move(listings)}, {"withdrawals", withdrawals_}, {"reopened_s", reopened_s_}};
}

}  // namespace circula::cli::connector
