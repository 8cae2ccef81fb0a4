// Selection and paging of GET /v1/catalogue. tests/e2e/dcat.py checks the mapping.
#include "tests/ledger/duty_records.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

class DcatApi : public testing::ApiServer {
 protected:
  DcatApi() : ApiServer({.rules = ledger::testing::TestChain::rules_from(3)}) {}

  ledger::testing::OnSale list(const std::string& maker, const std::string& title) {
    return chain.put_on_sale(maker, title, 100, ledger::testing::all_to(chain.oid(maker)));
  }

  using Titles = std::multiset<std::string>;
  Titles titles(const std::string& query) {
    backend.finalise();
    Titles all;
    for (std::string next = "/v1/catalogue" + query; !next.empty();) {
      const auto page = get(next).json();
      for (const auto& dataset : page.at("dataset").as_array()) all.insert(testing::text(dataset, "title"));
      next = testing::text(page, "next");
    }
    return all;
  }
};

TEST_F(DcatApi, omits_frozen_and_suspended_listings) {
  list("provider", "roads");
  const auto frozen = list("provider", "buses"), suspended = list("provider", "ports");
  EXPECT_EQ(titles(""), (Titles{"buses", "ports", "roads"}));
  chain.must(ledger::testing::plain_freeze_spec(std::string(frozen.product.text())));
  ledger::proto::Listing body;
  body.mutable_suspend()->set_listing(std::string(suspended.listing.text()));
  body.mutable_suspend()->set_reason("maintenance");
  chain.must(ledger::testing::spec("exchange", 15, body));
  EXPECT_EQ(titles("?limit=1"), Titles{"roads"});
}

TEST_F(DcatApi, keeps_the_publisher_on_every_page) {
  for (const std::string maker : {"provider", "merchant"}) {
    list(maker, maker + " 1");
    list(maker, maker + " 2");
  }
  EXPECT_EQ(titles("?limit=1&publisher=" + chain.oid("merchant")), (Titles{"merchant 1", "merchant 2"}));
}

TEST_F(DcatApi, ends_a_page_after_25_listings) {
  Titles all;
  for (int n = 0; n < 26; ++n) list("provider", *all.insert("product " + std::to_string(n)));
  EXPECT_EQ(titles("?limit=1000"), all);
  EXPECT_EQ(get("/v1/catalogue?limit=1000").json().at("dataset").as_array().size(), 25U);
}

TEST_F(DcatApi, rejects_invalid_parameters) {
  EXPECT_EQ(get("/v1/catalogue?after=account/").code(), "E_CURSOR");
  EXPECT_EQ(get("/v1/catalogue?limit=0").code(), "E_REQUEST");
  EXPECT_EQ(get("/v1/catalogue?publisher=nobody").code(), "E_NOT_FOUND");
  EXPECT_EQ(get("/v1/catalogue?publisher=" + std::string(1000, 'a')).code(), "E_NOT_FOUND");
}

}  // namespace
}  // namespace circula::node
