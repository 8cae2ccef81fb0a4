// How officers hand over a plan for new rules, and see where it stands.
#include "crypto/encoding.h"
#include "ledger/decisions/resolution.pb.h"
#include "ledger/format/canonical.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

namespace json = boost::json;
using ledger::serialise_canonical;
using testing::text;

// Only a chain on rules 1 is upgraded by a signed plan.
class ApiRules : public testing::ApiServer {
 protected:
  ApiRules() : ApiServer({.rules = 1}) {}
  std::string chain_id() { return crypto::to_hex(chain.genesis().chain_id().view()); }
};

TEST_F(ApiRules, none_are_agreed_at_first) {
  EXPECT_EQ(get("/v1/rules").json(), json::parse(R"({"in_force": 1, "known": 2, "agreed": null})"));
}

class ApiDecidedRules : public testing::ApiServer {
 protected:
  ApiDecidedRules() : ApiServer({.rules = ledger::kNewestRules - 1}) {}
};

TEST_F(ApiDecidedRules, show_a_decided_upgrade_that_the_replica_has_queued) {
  ledger::proto::Resolution body;
  *body.mutable_propose()->mutable_rules() = chain.signed_rules({}, ledger::kNewestRules);
  auto record = ledger::testing::spec("exchange", 37, body, {"regulator"});
  record.version = 2;
  ledger::testing::require_ok(chain.submit(record));
  backend.finalise();
  const json::value agreed = get("/v1/rules").json().at("agreed");
  EXPECT_EQ(agreed.at("number"), ledger::kNewestRules);
  EXPECT_EQ(text(agreed, "waits_for"), "a membership change in progress");
}

TEST_F(ApiRules, are_taken_when_enough_officers_have_signed) {
  const ledger::proto::RulesInForce plan = chain.signed_rules({"exchange", "regulator"});
  const Reply reply = post("/v1/rules?chain=" + chain_id(), serialise_canonical(plan));
  EXPECT_EQ(reply.status, 202) << reply.body;
  const json::object answer = get("/v1/rules").json();
  EXPECT_EQ(reply.json(), answer);
  const json::value& agreed = answer.at("agreed");
  EXPECT_EQ(agreed.at("number"), 2);
  EXPECT_EQ(text(agreed, "program"), "0.2.0");
  EXPECT_EQ(text(agreed, "from_ms"), std::to_string(plan.from_ms()));
  EXPECT_EQ(text(agreed, "waits_for"), "the scheduled time");
  std::set<std::string> officers;
  for (const json::value& officer : agreed.at("signed").as_array()) officers.insert(text(officer, "oid"));
  EXPECT_EQ(officers, (std::set<std::string>{chain.oid("exchange"), chain.oid("regulator")}));

  const json::object in_json{{"plan", crypto::to_base64url(serialise_canonical(plan))},
                             {"chain", chain_id()}};
  EXPECT_EQ(post("/v1/rules", "application/json", json::serialize(in_json)).status, 202);
}

TEST_F(ApiRules, are_refused_with_the_reason) {
  const auto code = [&](const ledger::proto::RulesInForce& plan) {
    return post("/v1/rules", serialise_canonical(plan)).code();
  };
  const ledger::proto::RulesInForce plan = chain.signed_rules({"exchange", "regulator"});
  EXPECT_EQ(code(chain.signed_rules({"regulator"})), "E_QUORUM");
  EXPECT_EQ(code(chain.signed_rules({"exchange"})), "E_POLICY");
  EXPECT_EQ(code(chain.signed_rules({"exchange", "regulator"}, 1)), "E_STATE");
  ledger::proto::RulesInForce altered = plan;
  altered.set_from_ms(plan.from_ms() + 1);
  EXPECT_EQ(code(altered), "E_SIG");
  altered = plan;
  altered.mutable_approvals()->SwapElements(0, 1);
  EXPECT_EQ(code(altered), "E_FORMAT") << "no block could carry it";
  EXPECT_EQ(post("/v1/rules", Bytes{1, 2, 3}).code(), "E_CANONICAL");
  EXPECT_EQ(post("/v1/rules", Bytes((std::size_t{16} << 10) + 1)).code(), "E_SIZE");
  EXPECT_EQ(post("/v1/rules?chain=" + std::string(64, 'a'), serialise_canonical(plan)).code(), "E_CHAIN");
  EXPECT_EQ(post("/v1/rules", "application/json", R"({"envelope": ""})").code(), "E_REQUEST");
  EXPECT_EQ(get("/v1/rules").json().at("agreed"), nullptr);
}

}  // namespace
}  // namespace circula::node
