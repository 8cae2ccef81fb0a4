// Access and paging of GET /v1/exports.
#include "tests/ledger/duty_records.h"
#include "tests/ledger/security_records.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

namespace fixtures = ledger::testing;

class ExportsApi : public testing::ApiServer {
 protected:
  ExportsApi()
      : ApiServer(
            {.rules = ledger::testing::TestChain::rules_from(3),
             .scopes = {
                 {"regulator", {"35", ""}}, {"provider", {"350200", ""}}, {"buyer", {"810000", ""}}}}) {}

  void file(const std::string& exporter, std::uint64_t persons) {
    auto scope = ledger::client_scope(sale_.product, chain.oid(exporter));
    scope.set_recipient(chain.oid("buyer"));
    chain.must(fixtures::spec(exporter, ledger::kRecordAttest,
                              fixtures::export_body(scope, ledger::proto::EXPORT_ROUTE_EXEMPT, persons)));
  }

  // One entry per page, so that a superfluous cursor shows.
  using Pages = std::multiset<std::string>;
  Pages pages(const std::string& as) {
    Pages all;
    for (auto page = get("/v1/exports?limit=1", as).json();;
         page = get(testing::text(page, "next"), as).json()) {
      const auto& subjects = page.at("subjects").as_array();
      all.insert(subjects.empty() ? "" : testing::text(subjects.at(0).at("fields"), "persons"));
      if (!page.contains("next")) return all;
    }
  }

  const fixtures::OnSale sale_ = fixtures::consented_sale(chain);
};

TEST_F(ExportsApi, list_only_the_totals_that_the_caller_can_read) {
  file("provider", 10);
  file("provider", 20);
  file("merchant", 7);
  backend.finalise();
  EXPECT_EQ(pages("auditor"), (Pages{"30", "7"}));
  EXPECT_EQ(pages("regulator"), Pages{"30"});
  EXPECT_EQ(pages("merchant"), Pages{"7"});
  EXPECT_EQ(pages("buyer"), Pages{""});
  EXPECT_TRUE(get("/v1/exports?after=exports/0", "buyer").json().at("subjects").as_array().empty());
  EXPECT_EQ(get("/v1/exports?after=account/", "auditor").code(), "E_CURSOR");
}

}  // namespace
}  // namespace circula::node
