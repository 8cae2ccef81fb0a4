// GET /v1/coverage and /v1/coverage/items.
#include "tests/ledger/attest_records.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

namespace records = ledger::testing;

class CoverageApi : public testing::ApiServer {
 protected:
  static constexpr auto kConformity = ledger::proto::ATTESTATION_KIND_CONFORMITY;

  CoverageApi()
      : ApiServer({.rules = ledger::testing::TestChain::rules_from(3),
                   .scopes = {{"buyer", {"1201", ""}}, {"merchant", {"12", ""}}}}) {
    records::accredit(chain, "broker");
  }

  ledger::proto::AttestationScope attest(ledger::proto::AttestationScope scope, const std::string& standard,
                                         std::int64_t to_s = 0) {
    scope.set_standard(standard);
    auto body = records::attest_body(kConformity, scope);
    body.set_to_s(to_s);
    chain.must(records::spec("broker", ledger::kRecordAttest, body, {"provider"}));
    return scope;
  }
  // Follows pages of one row, and joins the given members.
  std::string listed(const std::string& route, const char* list, const std::vector<const char*>& members) {
    backend.finalise();
    std::string rows;
    for (std::string next = route + "limit=1"; !next.empty();) {
      const auto page = get(next).json();
      for (const auto& row : page.at(list).as_array()) {
        for (const char* member : members)
          rows += (row.at(member).is_string() ? testing::text(row, member) : serialize(row.at(member))) + ";";
      }
      next = testing::text(page, "next");
    }
    return rows;
  }
  std::string standards() {
    return listed("/v1/coverage?", "standards", {"standard", "claimed", "attested"});
  }
  std::string items(const std::string& query) {
    return listed("/v1/coverage/items?" + query + "&", "subjects", {"kind"});
  }
};

TEST_F(CoverageApi, counts_only_titles_and_attestations_in_force) {
  const auto asset = records::registered(chain, "provider", records::asset_body("Roads"));
  attest(ledger::title_scope(asset), "ISO/IEC 25012");
  EXPECT_EQ(standards(), "") << "an application is not counted";
  records::certify(chain, asset, "provider");
  const auto own = attest(ledger::organisation_scope(chain.oid("provider")), "ISO/IEC 25012");
  attest(ledger::title_scope(asset), "GB/T 36344-2018", chain.now_s() + 60);
  EXPECT_EQ(standards(), "GB/T 36344-2018;1;1;ISO/IEC 25012;0;2;");
  EXPECT_EQ(items("figure=attested&of=ISO%2FIEC%2025012"), "org;asset;");

  chain.advance_ms(60'000);
  chain.fund("buyer", 1);
  EXPECT_EQ(standards(), "GB/T 36344-2018;1;0;ISO/IEC 25012;0;2;");
  chain.must(records::spec("registrar.cdo", records::kCertify, records::revoke_body(asset), {"registrar"}));
  EXPECT_EQ(standards(), "ISO/IEC 25012;0;1;");
  chain.must(records::spec("broker", ledger::kRecordAttest, records::attest_revoke_body(kConformity, own)));
  EXPECT_EQ(standards(), "");
}

TEST_F(CoverageApi, counts_a_product_while_its_latest_version_is_attested) {
  const auto product =
      chain.put_on_sale("provider", "Roads", 1, records::all_to(chain.oid("provider"))).product;
  attest(ledger::title_scope(product, 1), "Q1");
  EXPECT_EQ(items("figure=attested&of=Q1"), "product;");
  ledger::proto::Product body;
  body.mutable_version()->set_product(records::id_text(product));
  body.mutable_version()->set_version(2);
  *body.mutable_version()->mutable_description() =
      chain.read<ledger::proto::ProductVersionState>(ledger::product_key(product, 1U)).value().description();
  chain.must(chain.by_cdos(records::kProduct, body, {"provider"}));
  EXPECT_EQ(items("figure=attested&of=Q1"), "");
}

TEST_F(CoverageApi, counts_chief_data_officers_by_province) {
  const auto body = records::attest_body(ledger::proto::ATTESTATION_KIND_CDO,
                                         ledger::organisation_scope(chain.oid("buyer")));
  chain.must(records::spec("buyer", ledger::kRecordAttest, body, {"buyer.cdo"}));
  const std::string provinces = listed("/v1/coverage?", "provinces", {"province", "members", "with_cdo"});
  EXPECT_NE(provinces.find(";12;2;1;"), std::string::npos) << provinces;
  EXPECT_EQ(listed("/v1/coverage/items?figure=with_cdo&of=12&", "subjects", {"id"}),
            chain.oid("buyer") + ";");
}

TEST_F(CoverageApi, refuses_malformed_queries) {
  EXPECT_EQ(get("/v1/coverage/items?figure=all").code(), "E_REQUEST");
  EXPECT_EQ(get("/v1/coverage/items?figure=claimed").code(), "E_REQUEST");
  EXPECT_EQ(get("/v1/coverage?cursor=!").code(), "E_CURSOR");
}

}  // namespace
}  // namespace circula::node
