// Deals with a suspended, frozen, indebted or absent side, under rules 2 and 3.
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/duties/duty_market.h"
#include "tests/ledger/identity_records.h"

namespace circula::ledger::testing {
namespace {

class SideChecks : public DutyMarket, public ::testing::WithParamInterface<std::uint32_t> {
 protected:
  SideChecks() : DutyMarket(GetParam() == 3 ? TestChain::rules_from(3) : GetParam()) {
    chain.fund("buyer", 1'000);
    chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  }
  static std::string in_rules_3(const char* code) { return GetParam() == 3 ? code : "E_OK"; }
  std::string start() { return submit(chain.start_spec("provider", contract, 1)); }
  void accept_and_freeze_seller() {
    chain.deliver("provider", contract, 1);
    chain.must(chain.accept_spec("buyer", contract, 1));
    chain.must(plain_freeze_spec(chain.oid("provider")));
  }
  void expect_regulator_required(RecordSpec record) {
    EXPECT_EQ(submit(record), in_rules_3("E_POLICY"));
    record.signers.emplace_back("regulator");
    if (GetParam() == 3) chain.must(record);
  }
  void upgrade_after_refusal(const RecordSpec& record, const std::string& code) {
    if (GetParam() == 3) return;
    EXPECT_EQ(submit(record), code);
    chain.upgrade_to(3);
  }

  ShortId contract = chain.signed_contract(sale, "provider", "buyer", {1'000});
};
INSTANTIATE_TEST_SUITE_P(Rules, SideChecks, ::testing::Values(2U, 3U), ::testing::PrintToStringParamName());

TEST_P(SideChecks, a_suspended_buyer_gets_no_delivery) {
  chain.must(spec("regulator", kOrg, suspension(chain.oid("buyer"))));
  EXPECT_EQ(start(), in_rules_3("E_ORG_SUSPENDED"));
}

TEST_P(SideChecks, a_frozen_buyer_gets_no_delivery) {
  chain.must(plain_freeze_spec(chain.oid("buyer")));
  EXPECT_EQ(tasks_of(contract_key(contract)).tasks.at(0).permitted.has_value(), GetParam() == 2);
  EXPECT_EQ(start(), in_rules_3("E_FROZEN"));
}

TEST_P(SideChecks, a_frozen_buyer_is_not_asked_for_a_hold) {
  contract = chain.signed_contract(sale, "provider", "buyer", {1'000});
  chain.fund("buyer", 1'000);
  EXPECT_TRUE(tasks_of(contract_key(contract)).tasks.at(0).permitted);
  chain.must(plain_freeze_spec(chain.oid("buyer")));
  EXPECT_EQ(submit(chain.hold_spec("buyer", contract, 1, 1'000)), "E_FROZEN");
  EXPECT_EQ(tasks_of(contract_key(contract)).tasks.at(0).permitted.has_value(), GetParam() == 2);
}

TEST_P(SideChecks, an_indebted_buyer_repays_first) {
  const OnSale own = chain.put_on_sale("buyer", "own", 100, all_to(chain.oid("buyer")));
  chain.fund("merchant", 100);
  const ShortId event =
      chain.settle_whole("buyer", "merchant", chain.signed_contract(own, "buyer", "merchant", {100}), 1, 100);
  chain.pay_out("buyer", 100);
  chain.must(chain.exchange_refund_spec("buyer", event, 100));
  EXPECT_EQ(start(), in_rules_3("E_CLAWBACK"));
  chain.fund("buyer", 100);
  EXPECT_EQ(start(), GetParam() == 3 ? "E_OK" : "E_STATE");
}

TEST_P(SideChecks, a_frozen_seller_cannot_settle_for_less) {
  accept_and_freeze_seller();
  expect_regulator_required(chain.exchange_settle_spec("exchange", contract, 1, 1, {"provider"}));
}

TEST_P(SideChecks, a_frozen_seller_cannot_terminate_an_accepted_milestone) {
  accept_and_freeze_seller();
  expect_regulator_required(chain.terminate_spec({"buyer", "provider", "exchange"}, contract));
}

TEST_P(SideChecks, a_frozen_seller_cannot_agree_to_less_but_the_forum_can_rule) {
  accept_and_freeze_seller();
  if (GetParam() == 2) chain.upgrade_to(3);
  EXPECT_EQ(
      submit(spec("buyer", kRecordDispute, dispute_agree_body(contract, 1, 999), {"provider", "exchange"})),
      "E_POLICY");
  const ShortId dispute = chain.made_by(spec("buyer", kRecordDispute, dispute_open_body(contract, 1, 0)));
  chain.must(spec("arbitrator", kRecordDispute, dispute_rule_body(dispute, 500)));
  EXPECT_EQ(submit(chain.exchange_settle_spec("exchange", contract, 1, 500)), "E_OK");
}

TEST_P(SideChecks, a_buyer_cannot_profit_from_suspending_its_seller) {
  contract = chain.signed_contract(sale, "provider", "regulator", {1'000});
  chain.fund("regulator", 1'000);
  chain.must(chain.hold_spec("regulator", contract, 1, 1'000));
  EXPECT_EQ(start(), "E_OK");
  chain.must(spec("regulator", kOrg, suspension(chain.oid("provider"))));
  chain.advance_ms(60 * kDay_s * 1'000);
  EXPECT_EQ(submit(chain.terminate_spec({"regulator"}, contract)), in_rules_3("E_ORG_SUSPENDED"));
}

TEST_P(SideChecks, a_regulator_and_the_exchange_end_an_abandoned_contract) {
  EXPECT_EQ(start(), "E_OK");
  const RecordSpec record = chain.terminate_spec({"regulator", "exchange"}, contract);
  upgrade_after_refusal(record, "E_ROLE");
  proto::Proposal distant = chain.admission("xinjiang", {proto::ORG_KIND_REGULATOR});
  distant.mutable_admit()->mutable_profile()->set_region("65");
  require_ok(chain.decide(distant));
  EXPECT_EQ(submit(chain.terminate_spec({"xinjiang", "exchange"}, contract)), "E_ROLE");
  EXPECT_EQ(submit(chain.terminate_spec({"regulator"}, contract)), "E_POLICY");
  chain.must(record);
  EXPECT_EQ(chain.available("buyer"), 1'000);
}

TEST_P(SideChecks, a_regulator_or_both_sides_end_a_reported_deal) {
  const auto report = [&] {
    return chain.contract("provider", "buyer", sale.product, sale.agreement, {100, 200});
  };
  const std::uint64_t items = chain.open_items("buyer");
  const ShortId abandoned = report(), cancelled = report();
  const RecordSpec record = chain.terminate_spec({"regulator"}, abandoned);
  upgrade_after_refusal(record, "E_TERMS");
  for (const char* alone : {"buyer", "provider", "exchange", "regulator.finance"})
    EXPECT_EQ(submit(chain.terminate_spec({alone}, abandoned)), "E_POLICY");
  chain.must(record);
  EXPECT_EQ(submit(record), "E_STATE");
  EXPECT_EQ(submit(chain.settle_spec("provider", "buyer", chain.settle_body(abandoned, 1, 100))), "E_STATE");

  chain.must(chain.settle_spec("provider", "buyer", chain.settle_body(cancelled, 1, 100)));
  const ShortId freeze = chain.made_by(plain_freeze_spec(id_text(sale.product)));
  EXPECT_EQ(submit(chain.terminate_spec({"buyer", "provider"}, cancelled)), "E_FROZEN");
  chain.must(lifting_spec(freeze));
  chain.must(chain.terminate_spec({"buyer", "provider"}, cancelled));
  EXPECT_EQ(chain.milestone(cancelled, 1).status(), proto::CONTRACT_STATUS_SETTLED);
  EXPECT_EQ(chain.open_items("buyer"), items);
}

}  // namespace
}  // namespace circula::ledger::testing
