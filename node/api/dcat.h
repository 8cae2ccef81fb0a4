// Maps public subjects to DCAT-AP 3 and ODRL 2.2, as JSON-LD (docs/reference/dcat.md). Pure functions.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "ledger/assets/product.pb.h"
#include "ledger/market/tariff.pb.h"
#include "ledger/sharing/catalogue.pb.h"

namespace circula::node::api {

struct DcatAgent {
  std::string oid;  // empty for the consortium
  std::string name;
};

struct DcatListing {
  std::string id;
  ledger::proto::ListingState state;
  ledger::proto::ListingDetails details;
  ledger::proto::ProductDescription product;
  ledger::proto::Tariff tariff;
  DcatAgent maker;
  DcatAgent exchange;
};

class DcatWriter {
 public:
  // Identifiers depend only on the chain id. Links lead to the web UI at `origin`.
  DcatWriter(const std::string& chain_id, std::string origin)
      : iri_prefix_("urn:circula:" + chain_id + ":"), origin_(std::move(origin)) {}

  [[nodiscard]] boost::json::object catalogue(const DcatAgent& publisher, boost::json::array datasets) const;
  [[nodiscard]] boost::json::object entry(const std::string& id, const ledger::proto::CatalogueState& state,
                                          const DcatAgent& provider) const;
  [[nodiscard]] boost::json::object listing(const DcatListing& listed) const;

 private:
  [[nodiscard]] boost::json::object agent(const DcatAgent& organisation) const;
  [[nodiscard]] boost::json::object distribution(const DcatListing& listed) const;

  std::string iri_prefix_;
  std::string origin_;
};

}  // namespace circula::node::api
