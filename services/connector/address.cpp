#include "services/connector/address.h"

#include "client/proofs/proven_fields.h"
#include "ledger/market/listing_details.pb.h"
#include "ledger/sharing/catalogue.pb.h"

namespace circula::cli::connector {
namespace {

Result<std::string> contact_url(NodeClient& client, const Deal& deal) {
  namespace proto = ledger::proto;
  if (!deal.contract.listing().empty()) {
    CIRCULA_TRY(const auto details,
                proven_fields<proto::ListingDetails>(
                    client, ledger::listing_details_key(ledger::short_id(deal.contract.listing()))));
    return details ? details->contact_url() : std::string();
  }
  CIRCULA_TRY(const auto entry,
              proven_fields<proto::CatalogueState>(client, ledger::catalogue_key(deal.title)));
  return entry ? entry->content().landing_page() : std::string();
}

}  // namespace

Result<std::string> find_connector(NodeClient& client, const Deal& deal) {
  if (!deal.delivering_connector.empty()) return deal.delivering_connector;
  const auto proven = contact_url(client, deal);
  if (!proven && proven.error().code != Code::E_WITHHELD) return proven.error();
  const std::string contact = proven ? *proven : "";
  if (auto origin = connector_origin(contact); origin && contact.ends_with(kContactPath)) return origin;
  return error(Code::E_USAGE, UserMessage("the ledger names no connector for {}; ask the provider for its "
                                          "address, and pass it with --connector",
                                          deal.id));
}

}  // namespace circula::cli::connector
