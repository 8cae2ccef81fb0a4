// GET /v1/search finds listings by their details.
#include "node/api/listing_search.h"

#include <fstream>

#include "ledger/market/listing_details.pb.h"
#include "tests/node/api_server.h"
#include "tests/paths.h"

namespace circula::node {
namespace {

class SearchedListing : public testing::ApiServer {
 protected:
  SearchedListing() : ApiServer({.rules = ledger::testing::TestChain::rules_from(3)}) {}

  void describe(const std::string& description) {
    ledger::proto::DetailedListing body;
    body.mutable_describe()->set_listing(std::string(listing_.text()));
    ledger::proto::ListingDetails& details = *body.mutable_describe()->mutable_details();
    details.set_description(description);
    details.set_category("transport");
    details.add_data_items("segment");
    details.set_coverage("Fuzhou");
    details.set_update_frequency(ledger::proto::UPDATE_FREQUENCY_HOURLY);
    details.add_modes(ledger::proto::DELIVERY_MODE_SANDBOX);
    auto record = ledger::testing::spec("provider.cdo", ledger::testing::kListing, body, {"exchange"});
    record.version = 2;
    chain.must(record);
  }
  std::string found(const std::string& query) {
    backend.finalise();
    const auto response = get("/v1/search?q=" + query).json();
    std::string rows;
    for (const auto& row : response.at("found").as_array())
      rows += testing::text(row, "kind") + " " + testing::text(row, "title") + ";";
    return rows;
  }

  const ledger::ShortId listing_ =
      chain.put_on_sale("provider", "Roads", 1'000, ledger::testing::all_to(chain.oid("provider"))).listing;
};

TEST_F(SearchedListing, is_found_by_its_current_details_until_it_ends) {
  describe("Average speed");
  for (const char* query : {"speed", "transport", "segment", "fuzhou", "hourly", "sandbox", "roads%20speed"})
    EXPECT_EQ(found(query), "listing Roads;") << query;
  describe("Delays");
  EXPECT_EQ(found("speed"), "");
  (void)chain.product("provider", "Port delays");
  EXPECT_EQ(found("delays"), "asset Port delays;listing Roads;") << "names rank first";
  ledger::proto::Listing body;
  body.mutable_delist()->set_listing(std::string(listing_.text()));
  chain.must(ledger::testing::spec("exchange", ledger::testing::kListing, body));
  EXPECT_EQ(found("fuzhou"), "");
}

TEST_F(SearchedListing, is_indexed_with_the_labels_of_its_codes) {
  describe("Average speed");
  std::ifstream file(paths::source("definitions/documents/words.json"));
  const api::ListingSearch search(std::string(std::istreambuf_iterator<char>(file), {}));
  const std::string words = search.name_of(backend, crypto::to_hex(listing_.view())).value().value().words;
  for (const char* label : {"交通运输", "每小时"}) EXPECT_NE(words.find(label), std::string::npos) << words;
}

}  // namespace
}  // namespace circula::node
