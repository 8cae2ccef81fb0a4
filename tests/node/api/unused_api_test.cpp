// GET /v1/unused and /v1/unused/items.
#include "tests/ledger/lending_records.h"
#include "tests/node/api/sharing_server.h"

namespace circula::node {
namespace {

namespace records = ledger::testing;

class UnusedApi : public testing::SharingServer {
 protected:
  std::string groups() {
    return table("/v1/unused?limit=1", "groups", {"/holder", "/kind", "/province", "/unused", "/total"});
  }
  std::string items(const std::string& holder, const std::string& query) {
    return table("/v1/unused/items?limit=1&holder=" + chain.oid(holder) + query, "found", {"/title"});
  }
};

TEST_F(UnusedApi, lists_certified_assets_without_a_product_agreement_or_licence) {
  chain.must(chain.asset_spec("provider", "Only applied for"));
  const auto made = chain.product("provider", "Made"), agreed = chain.product("provider", "Agreed"),
             licensed = chain.product("provider", "Licensed"), idle = chain.product("provider", "Idle");
  EXPECT_EQ(groups(), "provider asset 35 4 4;");
  EXPECT_EQ(std::ranges::count(items("provider", "&kind=asset&province=35"), ';'), 4);

  chain.must(chain.product_spec("provider", made, "Product"));
  chain.must(chain.agreement_spec("provider", agreed, records::all_to(chain.oid("provider"))));
  chain.must(chain.by_cdos(records::kLicence, records::licence_body(chain, licensed, "buyer"),
                           {"provider", "buyer"}));
  EXPECT_EQ(groups(), "provider asset 35 1 4;");
  EXPECT_EQ(items("provider", "&kind=asset&province=35"), "Idle;");
  EXPECT_EQ(get("/v1/market").json().at("months").as_array().back().at_pointer("/provinces/0/dormant"), 2)
      << "the released figure ignores licences";

  chain.must(records::spec("registrar.cdo", records::kCertify, records::revoke_body(idle), {"registrar"}));
  EXPECT_EQ(groups(), "provider asset 35 0 3;");
}

TEST_F(UnusedApi, stops_counting_an_asset_when_it_lapses) {
  const auto asset = chain.product("provider", "Idle");
  const ledger::Seconds ends_s = chain.read<ledger::proto::TitleState>(ledger::title_key(asset))->ends_s();
  EXPECT_EQ(groups(), "provider asset 35 1 1;");
  chain.set_time_ms(ledger::ledger_ms(ends_s));
  chain.must(chain.asset_spec("provider", "Only applied for"));
  EXPECT_EQ(groups(), "");
}

TEST_F(UnusedApi, follows_the_largest_holder) {
  const auto asset = chain.product("provider", "Idle");
  for (const char* expected : {"provider asset 35 1 1;", "buyer asset 35 1 1;"}) {
    auto body = records::transfer_body(chain, asset, "provider", {{"buyer", 300'000}}, 300'000);
    body.mutable_transfer()->set_right(ledger::proto::RIGHT_KIND_HOLDING);
    chain.must(chain.by_cdos(records::kRights, body, {"provider", "buyer", "registrar"}));
    EXPECT_EQ(groups(), expected);
  }
  EXPECT_EQ(items("provider", "&kind=asset&province=35"), "");
}

TEST_F(UnusedApi, follows_a_majority_that_changes_in_small_steps) {
  const auto asset = chain.product("provider", "Idle");
  const auto move = [&](std::uint32_t ppm) {
    auto body = records::transfer_body(chain, asset, "provider", {{"buyer", ppm}}, ppm);
    body.mutable_transfer()->set_right(ledger::proto::RIGHT_KIND_HOLDING);
    chain.must(chain.by_cdos(records::kRights, body, {"provider", "buyer", "registrar"}));
  };
  move(499'990);
  EXPECT_EQ(groups(), "provider asset 35 1 1;");
  for (const std::uint32_t ppm : {20, 2, 1}) move(ppm);
  EXPECT_EQ(groups(), "buyer asset 35 1 1;");
}

TEST_F(UnusedApi, ignores_the_right_to_use_if_there_is_a_right_to_hold) {
  const auto asset = chain.product("provider", "Idle");
  EXPECT_EQ(groups(), "provider asset 35 1 1;");
  auto body = records::transfer_body(chain, asset, "provider", {{"buyer", 900'000}}, 900'000);
  body.mutable_transfer()->set_right(ledger::proto::RIGHT_KIND_USE);
  chain.must(chain.by_cdos(records::kRights, body, {"provider", "buyer", "registrar"}));
  EXPECT_EQ(groups(), "provider asset 35 1 1;");
}

TEST_F(UnusedApi, reveals_only_whether_an_entry_was_ever_granted) {
  const auto granted = publish("A"), refused = publish("B");
  publish("C", ledger::proto::SHARING_ATTRIBUTE_NOT_SHARED);
  const auto share = request(granted);
  act("department", "refuse", request(refused));
  EXPECT_EQ(groups(), "department catalogue 12 2 2;");
  act("department", "grant", share);
  EXPECT_EQ(items("department", "&kind=catalogue&province=12"), "Register B;");
  act("tax", "end", share);
  act("department", "retire", refused);
  act("regulator", "publish", refused, 2);
  EXPECT_EQ(groups(), "department catalogue 12 0 1;");
}

TEST_F(UnusedApi, refuses_malformed_queries) {
  const std::string holder = "holder=" + chain.oid("provider");
  for (const std::string& query : {std::string("kind=asset"), holder, holder + "&kind=asset&province=3501"})
    EXPECT_EQ(get("/v1/unused/items?" + query).code(), "E_REQUEST") << query;
}

}  // namespace
}  // namespace circula::node
