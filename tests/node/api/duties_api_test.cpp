// Access, filters and paging of GET /v1/duties, and duties in GET /v1/tasks.
#include "tests/ledger/duty_records.h"
#include "tests/ledger/lending_records.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

namespace fixtures = ledger::testing;

class DutiesApi : public testing::ApiServer {
 protected:
  // The regulator supervises only the provider's region.
  DutiesApi()
      : ApiServer({.clock = ledger::proto::CLOCK_SCRIPTED,
                   .rules = ledger::testing::TestChain::rules_from(3),
                   .scopes = {{"regulator", {"35", ""}}, {"provider", {"350200", ""}}}}) {}

  ledger::SubjectKey grant(const ledger::ShortId& title, const std::string& licensor = "provider") {
    return ledger::grant_key(chain.made_by(fixtures::spec(
        licensor, fixtures::kLicence, fixtures::licence_body(chain, title, "merchant"), {"merchant"})));
  }
  // "+recipient" and "obligor:status" of all pages.
  std::string listed(const std::string& query, const std::string& as = "auditor") {
    backend.finalise();
    std::string all;
    for (auto page = get("/v1/duties?" + query, as).json();;
         page = get(testing::text(page, "next"), as).json()) {
      for (const auto& one : page.at("recipients").as_array())
        all += "+" + chain.name_of(testing::text(one, "recipient")) + " ";
      for (const auto& one : page.at("duties").as_array())
        all += chain.name_of(testing::text(one, "owed_by")) + ":" + testing::text(one, "status") + " ";
      if (!page.contains("next")) return all;
    }
  }
  std::string occasions(const std::string& query, const std::string& as) {
    backend.finalise();
    std::string all;
    const auto page = get("/v1/tasks?kind=licence,grant&" + query, as).json();
    for (const auto& subject : page.at("subjects").as_array())
      all += testing::text(subject.at("tasks").at(0), "occasion");
    return all;
  }

  const fixtures::OnSale sale_ = fixtures::consented_sale(chain);
  const ledger::ShortId asset_ = fixtures::only_input(chain, sale_);
  const ledger::SubjectKey bought_ = ledger::licence_key(fixtures::started_delivery(chain, sale_, "buyer"));
  const ledger::SubjectKey granted_ = grant(sale_.product);
};

TEST_F(DutiesApi, trace_a_title_and_its_recall) {
  const ledger::ShortId other = chain.product("provider", "rivers");
  grant(other);
  EXPECT_EQ(listed("of=" + ledger::asset_key(asset_)), "+merchant +buyer ");
  EXPECT_EQ(listed("of=" + ledger::asset_key(other), "merchant"), "+merchant ");
  const auto order = ledger::reg_order_key(chain.made_by(fixtures::recall_spec(sale_.product)));
  chain.must(fixtures::erasure_spec("buyer", bought_, order));
  chain.advance_ms(30 * fixtures::kDayMs);
  chain.must(fixtures::consent_spec(asset_, 1));
  EXPECT_EQ(listed("limit=1&of=" + order, "regulator"), "+merchant merchant:overdue +buyer buyer:done ");
  EXPECT_EQ(listed("limit=1&status=overdue", "regulator"), "merchant:overdue ");
  EXPECT_EQ(listed("for=" + chain.oid("buyer")), "buyer:done buyer:open ");
  EXPECT_EQ(occasions("for=" + chain.oid("merchant"), "merchant"), ledger::shown_key(order));
  chain.must(fixtures::erasure_spec("merchant", granted_, order));
  EXPECT_EQ(listed("status=late,done", "provider"), "merchant:late buyer:done ");
}

TEST_F(DutiesApi, examine_no_licence_that_lacks_a_cause) {
  const ledger::ShortId other = chain.product("provider", "rivers");
  for (int n = 0; n < 3; ++n) grant(other);
  const auto is_one_page = [&](const std::string& limit) {
    backend.finalise();
    return !get("/v1/duties?limit=" + limit, "auditor").json().contains("next");
  };
  EXPECT_TRUE(is_one_page("3"));
  for (int n = 1; n <= 2; ++n) chain.must(fixtures::consent_spec(asset_, n));
  EXPECT_EQ(listed(""), "merchant:open buyer:open ");
  EXPECT_TRUE(is_one_page("3"));
  chain.must(fixtures::recall_spec(other));
  EXPECT_EQ(listed("limit=2"), "merchant:open merchant:open merchant:open merchant:open buyer:open ");
}

TEST_F(DutiesApi, list_all_duties_when_hundreds_of_titles_are_recalled) {
  for (int n = 0; n < 257; ++n)
    chain.must(fixtures::recall_spec(
        fixtures::certified(chain, "provider", fixtures::asset_body(std::to_string(n)))));
  chain.must(fixtures::consent_spec(asset_, 1));
  EXPECT_EQ(listed(""), "merchant:open buyer:open ");
}

TEST_F(DutiesApi, show_a_withdrawal_only_to_the_parties_and_never_the_basis) {
  chain.must(fixtures::consent_spec(asset_, 1));
  const std::string asset = ledger::shown_key(ledger::asset_key(asset_));
  EXPECT_EQ(listed("", "buyer"), "buyer:open ");
  EXPECT_EQ(occasions("for=" + chain.oid("buyer"), "buyer"), asset);
  EXPECT_EQ(occasions("of=" + granted_, "merchant"), asset);
  for (const std::string& key : {"filing/" + asset + "/basis", "withdrawal/" + asset})
    EXPECT_EQ(get("/v1/subjects/" + key, "buyer").code(), "E_NOT_PARTY");
  for (const char* stranger : {"broker", "exchange-2"}) {
    EXPECT_EQ(listed("of=asset/" + asset, stranger), "");
    EXPECT_EQ(occasions("for=" + chain.oid("merchant"), stranger), "");
    EXPECT_EQ(occasions("of=" + granted_, stranger), "") << "although the licence is public";
  }
  EXPECT_FALSE(get("/v1/duties?limit=1", "broker").json().contains("next"));
}

TEST_F(DutiesApi, show_a_regulator_the_duties_of_its_own_recall_outside_its_scope) {
  ledger::proto::AssetRegister body = fixtures::asset_body("harbour");
  body.mutable_description()->set_region("350200");
  const ledger::ShortId title = fixtures::certified(chain, "vendor-b", body);
  grant(title, "vendor-b");
  EXPECT_EQ(listed("of=" + ledger::asset_key(title), "regulator"), "");
  chain.must(fixtures::recall_spec(title));
  EXPECT_EQ(listed("of=" + ledger::asset_key(title), "regulator"), "+merchant merchant:open ");
}

TEST_F(DutiesApi, dry_run_of_a_seizure_reveals_no_balance_to_the_custodian) {
  chain.fund("provider", 100);
  const ledger::ShortId order = chain.made_by(fixtures::plain_freeze_spec(chain.oid("provider")));
  for (const std::int64_t amount : {100, 101}) {
    const auto envelope =
        chain.envelope({fixtures::seizure_spec(fixtures::seizure_body(chain, order, amount))});
    EXPECT_EQ(post("/v1/dryrun", envelope->bytes(), "broker").code(), "E_NOT_PARTY");
    const auto run = post("/v1/dryrun", envelope->bytes(), "regulator").json();
    EXPECT_EQ(testing::text(run.at("records").at(0), "code"), amount == 100 ? "E_OK" : "E_FUNDS");
  }
}

TEST_F(DutiesApi, reject_invalid_parameters) {
  const auto freeze =
      ledger::reg_order_key(chain.made_by(fixtures::plain_freeze_spec(chain.oid("provider"))));
  backend.finalise();
  for (const std::string& query : {std::string("status=x"), "of=" + freeze, "of=org/" + chain.oid("buyer"),
                                   "of=" + ledger::asset_key(ledger::ShortId{})})
    EXPECT_EQ(get("/v1/duties?" + query, "auditor").code(), "E_REQUEST") << query;
}

}  // namespace
}  // namespace circula::node
