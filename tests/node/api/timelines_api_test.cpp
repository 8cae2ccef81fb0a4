// The steps of GET /v1/timelines, and their readers.
#include "ledger/disputes/dispute.h"
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/offer_records.h"
#include "tests/ledger/share_records.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

class TimelinesApi : public testing::ApiServer {
 protected:
  TimelinesApi()
      : ApiServer(
            {.clock = ledger::proto::CLOCK_SCRIPTED, .rules = ledger::testing::TestChain::rules_from(5)}),
        sale_(chain.put_on_sale("provider", "roads", 1'000, ledger::testing::all_to(chain.oid("provider")))) {
    chain.fund("buyer", 1'000);
  }

  boost::json::array timeline(const std::string& key, const std::string& as) {
    backend.finalise();
    return get("/v1/timelines/" + key, as).json().at("steps").as_array();
  }

  std::string steps(const std::string& key, const std::string& as) {
    std::string all;
    for (const boost::json::value& step : timeline(key, as)) {
      all += testing::text(step, "step");
      for (const char* detail : {"amount_minor", "reason"}) {
        if (step.as_object().contains(detail)) all += ":" + testing::text(step, detail);
      }
      all += " ";
    }
    return all;
  }

  ledger::ShortId delivered_contract() {
    const ledger::ShortId id = chain.signed_contract(sale_, "provider", "buyer", {1'000});
    chain.must(chain.hold_spec("buyer", id, 1, 1'000));
    chain.must(chain.start_spec("provider", id, 1));
    chain.must(chain.complete_spec("provider", id, 1));
    return id;
  }

  ledger::testing::OnSale sale_;
};

TEST_F(TimelinesApi, a_deal_includes_its_dispute_and_the_arbitrator_does_not_read_its_order) {
  using ledger::testing::spec;
  const ledger::ShortId id = delivered_contract();
  chain.must(chain.accept_spec("buyer", id, 1));
  chain.must(chain.exchange_settle_spec("exchange", id, 1, 1'000));
  const std::string key = ledger::contract_key(id);
  EXPECT_EQ(get("/v1/timelines/" + key, "arbitrator").code(), "E_NOT_PARTY");
  const ledger::ShortId dispute = chain.made_by(
      spec("buyer.cdo", ledger::kRecordDispute, ledger::testing::dispute_open_body(id, 1, 600)));
  chain.must(spec("provider.cdo", ledger::kRecordDispute, ledger::testing::dispute_reply_body(dispute)));
  EXPECT_TRUE(steps(key, "buyer").ends_with("settled:1000 disputed "));
  chain.must(spec("arbitrator", ledger::kRecordDispute, ledger::testing::dispute_rule_body(dispute, 700)));
  const std::string of_contract =
      "signed:1000 funded:1000 delivery_started delivered accepted settled:1000 disputed ruled:700 "
      "returned:300 ";
  EXPECT_EQ(steps(key, "arbitrator"), of_contract);
  EXPECT_EQ(steps(key, "buyer"), "listed ordered:1000 order_accepted " + of_contract);
  const auto order = ledger::short_id(chain.read<ledger::proto::ContractState>(key)->order());
  EXPECT_EQ(timeline(ledger::order_key(order), "buyer"), timeline(key, "buyer"));
  EXPECT_EQ(get("/v1/timelines/" + key, "merchant").code(), "E_NOT_PARTY");
}

TEST_F(TimelinesApi, a_deemed_acceptance_is_dated_by_its_deadline) {
  const std::string key = ledger::contract_key(delivered_contract());
  const auto until_s = chain.read<ledger::proto::ContractState>(key)->milestones(0).accept_until_s();
  chain.set_time_ms(ledger::ledger_ms(until_s + ledger::kSecondsPerDay));
  chain.fund("buyer", 1);
  const boost::json::value last = timeline(key, "buyer").back();
  EXPECT_EQ(testing::text(last, "step"), "deemed");
  EXPECT_EQ(testing::text(last, "time_ms"), std::to_string(ledger::ledger_ms(until_s)));
}

TEST_F(TimelinesApi, a_purchase_is_funded_at_once_and_its_termination_returns_the_money) {
  chain.must(ledger::testing::offer_spec(sale_.listing, ledger::testing::offer_terms(chain)));
  const ledger::ShortId id =
      chain.made_by(ledger::testing::buy_spec(ledger::testing::buy_body(chain, sale_.listing)));
  chain.must(chain.terminate_spec({"buyer", "provider"}, id));
  EXPECT_TRUE(
      steps(ledger::contract_key(id), "buyer").ends_with("signed:1000 funded:1000 terminated returned:1000 "))
      << steps(ledger::contract_key(id), "buyer");
}

TEST_F(TimelinesApi, a_sharing_request_includes_suspensions_and_their_reasons) {
  using ledger::testing::share_body, ledger::testing::share_spec;
  for (const char* name : {"provider", "buyer"})
    chain.must(ledger::testing::department_credential_spec(chain.oid(name)));
  const auto entry = ledger::testing::published_entry(chain, "provider", ledger::testing::entry_content("1"));
  const auto to_s = static_cast<std::int64_t>(chain.time_ms() / 1000) + 100 * ledger::kSecondsPerDay;
  const auto id = chain.made_by(share_spec("buyer", ledger::testing::share_request_body(entry, to_s)));
  for (const char* operation : {"grant", "provided", "suspend", "resume"})
    chain.must(share_spec("provider", share_body(operation, id)));
  EXPECT_EQ(steps(ledger::share_key(id), "buyer"),
            "requested granted provided suspended:reason to suspend resumed ");
}

}  // namespace
}  // namespace circula::node
