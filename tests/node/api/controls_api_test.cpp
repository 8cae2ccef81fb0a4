// What dry runs disclose of approval policies, and what an agent can read.
#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "tests/ledger/control_records.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

namespace made = ledger::testing;

class ControlsApi : public testing::ApiServer {
 protected:
  ControlsApi() : ApiServer({.rules = ledger::testing::TestChain::rules_from(3)}) {}

  // The outcome, followed by the requirements of policies.
  std::string forecast(const made::RecordSpec& spec, const std::string& caller) {
    const Reply reply = post("/v1/dryrun", chain.envelope({spec})->bytes(), caller);
    if (reply.status != 200) return reply.code();
    const boost::json::value run = reply.json().at("records").at(0);
    std::string text = testing::text(run, "code");
    for (const auto& one : run.at("requirements").as_array()) {
      if (!one.as_object().contains("policy")) continue;
      text +=
          " " + chain.name_of(testing::text(one, "oid")) + "." + one.at("usages").at(0).as_string().c_str();
    }
    return text;
  }
  made::RecordSpec order(std::uint32_t quantity = 1) {
    return chain.order_spec("buyer", sale.listing, 5'000'000, 1, quantity, made::kDay);
  }

  const made::OnSale sale =
      chain.put_on_sale("provider", "roads", 5'000'000, made::all_to(chain.oid("provider")));
};

TEST_F(ControlsApi, a_counterparty_learns_the_required_keys_but_cannot_read_the_policy) {
  auto contract =
      chain.sign_spec(chain.sign_body(chain.ordered(sale, "buyer"), {5'000'000}), "provider", "buyer");
  (void)record(made::policy_spec("buyer", {"record_type: 17 cdo_keys: 1 finance_keys: 1"}));
  contract.signers.clear();
  EXPECT_EQ(forecast(contract, "provider"), "E_POLICY buyer.cdo buyer.finance");
  contract.signers = {"buyer.cdo", "buyer.finance", "exchange"};
  EXPECT_EQ(forecast(contract, "provider"), "E_OK buyer.cdo buyer.finance");
  EXPECT_EQ(get("/v1/subjects/policy/" + chain.oid("buyer"), "provider").status, 403);
}

TEST_F(ControlsApi, a_stranger_learns_no_rule) {
  (void)record(made::policy_spec("buyer", {"record_type: 6 finance_keys: 1"}));
  const auto theirs = chain.asset_spec("buyer", "rivers");
  EXPECT_EQ(forecast(theirs, "buyer"), "E_POLICY buyer.finance");
  EXPECT_EQ(forecast(theirs, ""), "E_SESSION");
  EXPECT_NE(forecast(made::also_signed_by(theirs, {"merchant"}), "merchant").substr(0, 8), "E_POLICY");
  EXPECT_EQ(forecast(made::also_signed_by(chain.asset_spec("merchant", "rivers"), {"buyer"}), "merchant"),
            "E_OK");
}

TEST_F(ControlsApi, a_strangers_own_policy_opens_no_deal) {
  const auto accept = chain.order_accept_spec("provider", chain.made_by(order()));
  (void)record(made::policy_spec("merchant", {"record_type: 16 officer_keys: 1"}));
  EXPECT_EQ(forecast(made::also_signed_by(accept, {"merchant"}), "merchant"), "E_NOT_PARTY");
}

TEST_F(ControlsApi, an_agent_reads_only_its_deals_while_its_mandate_lasts) {
  const auto mandate = chain.made_by(made::mandate_spec(chain, made::mandate_terms(chain, "buyer")));
  const std::string own =
      "/v1/subjects/" + ledger::order_key(chain.made_by(made::as_agent(chain, mandate, order())));
  const std::string other = "/v1/subjects/" + ledger::order_key(chain.made_by(order()));
  (void)record(made::policy_spec("buyer", {"record_type: 16 cdo_keys: 1"}));
  EXPECT_EQ(get(own, "broker").status, 200);
  EXPECT_EQ(get(own, "merchant").status, 403);
  EXPECT_EQ(get(other, "broker").status, 403);
  EXPECT_EQ(get("/v1/subjects/" + ledger::mandate_key(mandate), "provider").status, 403);
  EXPECT_EQ(forecast(made::as_agent(chain, mandate, order()), "broker"), "E_POLICY buyer.cdo");
  EXPECT_EQ(forecast(made::as_agent(chain, mandate, order(2)), "broker"), "E_DELEGATION");
  EXPECT_EQ(forecast(made::as_agent(chain, mandate, order(2)), "provider"), "E_NOT_PARTY");
  (void)record(made::mandate_revocation("buyer", mandate));
  EXPECT_EQ(get(own, "broker").status, 403);
}

}  // namespace
}  // namespace circula::node
