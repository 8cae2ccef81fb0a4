// GET /v1/browse, and catalogue entries in GET /v1/search.
#include "tests/node/api/sharing_server.h"

namespace circula::node {
namespace {

namespace records = ledger::testing;

class BrowseApi : public testing::SharingServer {
 protected:
  records::OnSale list(const std::string& owner, const std::string& title, std::int64_t price_minor) {
    pass_days(1);
    return chain.put_on_sale(owner, title, price_minor, records::all_to(chain.oid(owner)));
  }
  std::string listings(const std::string& query) {
    return table("/v1/browse?" + query, "listings", {"/product/title"});
  }
  std::string total(const std::string& query) {
    backend.finalise();
    return serialize(get("/v1/browse?kind=catalogue&limit=0&" + query).json().at("total"));
  }
  std::string facet(const std::string& name, const std::string& query) {
    const auto page = get("/v1/browse?" + query).json();
    std::string options;
    for (const auto& one : page.at("facets").as_array()) {
      if (testing::text(one, "name") != name) continue;
      for (const auto& option : one.at("options").as_array())
        options +=
            chain.name_of(testing::text(option, "value")) + " " + serialize(option.at("matches")) + ";";
    }
    return options;
  }
};

TEST_F(BrowseApi, filters_sorts_and_pages_listings) {
  list("provider", "B", 100'001);
  list("provider", "A", 100'000);
  list("merchant", "C", 5);
  EXPECT_EQ(listings(""), "C;A;B;");
  EXPECT_EQ(listings("sort=name"), "A;B;C;");
  EXPECT_EQ(listings("sort=price-desc"), "B;A;C;");
  EXPECT_EQ(listings("sort=price-asc&offset=2&limit=1"), "B;");
  EXPECT_EQ(listings("offset=9"), "");
  const std::string own = "supplier=" + chain.oid("provider");
  EXPECT_EQ(listings(own + "&price=CNY-0,CNY-1000"), "A;B;");
  EXPECT_EQ(facet("price", own + "&price=CNY-0,0"), "CNY-0 1;CNY-1000 1;0 0;");
  EXPECT_EQ(facet("supplier", own), "provider 2;merchant 1;");
  EXPECT_EQ(listings("supplier=a/b"), "");
  for (const char* query : {"kind=share", "sort=best", "limit=101", "offset=-1"})
    EXPECT_EQ(get(std::string("/v1/browse?") + query).code(), "E_REQUEST") << query;
}

TEST_F(BrowseApi, matches_folded_words_and_pairs_of_chinese_characters) {
  list("provider", "Grid load", 1);
  list("merchant", "Grid 公交轨迹数据", 1);
  EXPECT_EQ(listings("q=GRID,%20provider"), "Grid load;");
  EXPECT_EQ(listings("q=grid%E5%85%AC%E4%BA%A4%E6%95%B8%E6%93%9A"), "Grid 公交轨迹数据;") << "公交數據";
}

TEST_F(BrowseApi, omits_suspended_listings) {
  const auto sale = list("provider", "Roads", 1);
  ledger::proto::Listing body;
  body.mutable_suspend()->set_listing(records::id_text(sale.listing));
  EXPECT_EQ(listings(""), "Roads;");
  chain.must(records::spec("exchange", records::kListing, body));
  EXPECT_EQ(listings(""), "");
}

TEST_F(BrowseApi, finds_entries_by_their_published_content) {
  const auto entry = publish("Births");
  auto content = records::entry_content("Births");
  content.add_data_items("midwife");
  chain.must(records::share_spec("department", records::entry_body(content, true)));
  chain.must(records::share_spec("department", records::entry_body(records::entry_content("Deaths"))));
  EXPECT_EQ(total(""), "1");
  EXPECT_EQ(total("q=midwife"), "0");
  EXPECT_EQ(facet("status", "kind=catalogue&all=1"), "in_review 2;published 1;unpublished 1;");
  act("regulator", "publish", entry, 2);
  EXPECT_EQ(total("q=midwife&attribute=conditional"), "1");

  (void)chain.product("provider", "Births");
  const auto found = [&](const std::string& query) {
    return table("/v1/search?limit=1&q=" + query, "found", {"/kind", "/title", "/oid"});
  };
  EXPECT_EQ(found("births"), "asset Births provider;catalogue Register Births department;");
  EXPECT_EQ(found("births&kind=asset,org"), "asset Births provider;");
  EXPECT_EQ(found("midwife"), "catalogue Register Births department;");
  EXPECT_EQ(found("deaths"), "");
  EXPECT_EQ(get("/v1/search?q=births&kind=share").code(), "E_REQUEST");
}

class BrowsedAssessments : public testing::ApiServer {
 protected:
  BrowsedAssessments() : ApiServer({.rules = ledger::testing::TestChain::rules_from(3)}) {
    records::accredit(chain, "broker");
  }
  boost::json::value browsed(const std::string& query) {
    backend.finalise();
    return get("/v1/browse?" + query).json();
  }
};

TEST_F(BrowsedAssessments, must_all_be_in_force) {
  constexpr auto kKind = ledger::proto::ATTESTATION_KIND_CONFORMITY;
  auto scope = ledger::title_scope(
      chain.put_on_sale("provider", "Roads", 1, records::all_to(chain.oid("provider"))).product, 1);
  for (const int minutes : {1, 2}) {
    scope.set_standard("Q" + std::to_string(minutes));
    auto body = records::attest_body(kKind, scope);
    body.set_to_s(chain.now_s() + std::int64_t{60} * minutes);
    chain.must(records::spec("broker", ledger::kRecordAttest, body, {"provider"}));
  }
  EXPECT_EQ(browsed("standard=Q1,Q2").at_pointer("/listings/0/attestations/0/kind"), "conformity");
  chain.advance_ms(60'000);
  chain.fund("buyer", 1);
  EXPECT_EQ(browsed("standard=Q1,Q2").at("total"), 0);
  EXPECT_EQ(browsed("assessed=conformity").at("total"), 1);
  chain.must(records::spec("broker", ledger::kRecordAttest, records::attest_revoke_body(kKind, scope)));
  EXPECT_EQ(browsed("assessed=conformity").at("total"), 0);
}

}  // namespace
}  // namespace circula::node
