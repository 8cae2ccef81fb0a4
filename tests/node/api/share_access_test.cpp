// Who learns of a sharing request: from its subject, its duties and dry runs.
#include "tests/ledger/share_records.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

namespace fixtures = ledger::testing;

class ShareAccess : public testing::ApiServer {
 protected:
  ShareAccess() : ApiServer({.rules = ledger::testing::TestChain::rules_from(3)}) {
    for (const char* name : {"department", "tax", "buyer"})
      chain.must(fixtures::department_credential_spec(chain.oid(name)));
    entry_ = fixtures::published_entry(chain, "department", fixtures::entry_content("A"));
  }

  ledger::ShortId provided() {
    const auto id = chain.made_by(
        fixtures::share_spec("tax", fixtures::share_request_body(entry_, chain.now_s() + 9000)));
    for (const char* operation : {"grant", "provided"})
      chain.must(fixtures::share_spec("department", fixtures::share_body(operation, id)));
    backend.finalise();
    return id;
  }

  ledger::ShortId entry_{};
};

TEST_F(ShareAccess, is_denied_to_a_third_department_even_in_dry_runs) {
  const ledger::ShortId id = provided();
  EXPECT_EQ(get("/v1/subjects/" + ledger::share_key(id), "buyer").code(), "E_NOT_PARTY");
  for (const char* operation : {"extend", "grant", "suspend", "end"}) {
    const auto body = fixtures::share_body(operation, id);
    for (const auto& record :
         {fixtures::share_spec("buyer", body), fixtures::share_spec("department", body, {"buyer"})})
      EXPECT_EQ(post("/v1/dryrun", chain.envelope({record})->bytes(), "buyer").code(), "E_NOT_PARTY")
          << operation;
  }
}

TEST_F(ShareAccess, an_entitlement_tells_a_third_department_as_much_as_an_unknown_id) {
  const auto id_text = [](const ledger::ShortId& id) {
    return ledger::object_text(ledger::ObjectKind::kShare, id);
  };
  const std::string real = id_text(provided()),
                    target = "/v1/entitlements?of=share/" + id_text(entry_) + ",share/" + real;
  EXPECT_EQ(get(target, "tax").json().at("entitlements").at_pointer("/1/api/code"), "E_LICENCE_INACTIVE")
      << "by the node's clock";
  now_ms = chain.time_ms();
  const auto own = get(target, "tax").json().at("entitlements");
  EXPECT_EQ(own.at_pointer("/0/api/code"), "E_NOT_PARTY");
  EXPECT_EQ(own.at_pointer("/1/api/allowed"), true);
  EXPECT_EQ(own.at_pointer("/1/recipient").as_string(), chain.oid("tax"));
  auto others = get(target, "buyer").json().at("entitlements").as_array();
  for (auto& item : others) {
    for (const char* name : {"subject", "id"}) item.as_object().erase(name);
  }
  EXPECT_EQ(others.at(0), others.at(1));

  std::string many = target;
  for (int n = 2; n < 25; ++n) many += ",share/" + real;
  EXPECT_EQ(get(many, "tax").json().at("entitlements").as_array().size(), 25U);
  for (const std::string& refused :
       {many + ",share/" + real, "/v1/entitlements?of=share/" + real.substr(0, 9),
        "/v1/entitlements?of=grant/" + real, target + "&keys=ab"})
    EXPECT_EQ(get(refused, "tax").code(), "E_REQUEST") << refused;
}

TEST_F(ShareAccess, lists_each_duty_once_and_gives_others_no_pages_to_count) {
  for (int n = 0; n < 3; ++n) provided();
  for (const char* name : {"department", "tax", "regulator"}) {
    const auto page = get("/v1/duties?for=" + chain.oid("department"), name).json();
    EXPECT_EQ(page.at("duties").as_array().size(), 6U) << name;
  }
  for (const std::string route : {"/v1/duties", "/v1/tasks"})
    EXPECT_FALSE(
        get(route + "?kind=share&limit=1&for=" + chain.oid("buyer"), "buyer").json().contains("next"))
        << route;
}

}  // namespace
}  // namespace circula::node
