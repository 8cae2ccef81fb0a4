#include <gmock/gmock.h>

#include "ledger/assets/title.h"
#include "ledger/members/clock.pb.h"
#include "ledger/money/payout_request.pb.h"
#include "ledger/tasks.h"
#include "tests/ledger/controls/controlled_deals.h"

namespace circula::ledger::testing {
namespace {

const std::string kLargeContracts = "record_type: 17 min_amount_minor: 50000000 cdo_keys: 1 finance_keys: 1";

class ApprovalPolicies : public ControlledDeals {};

TEST_F(ApprovalPolicies, apply_from_their_threshold_and_log_the_approvers) {
  chain.must(policy_spec("buyer", {kLargeContracts}));
  EXPECT_EQ(submit(contract(49'999'999)), "E_OK");
  const RecordSpec large = contract(50'000'000);
  EXPECT_EQ(submit(large), "E_POLICY");
  EXPECT_THAT(chain.submit(also_signed_by(large, {"buyer.cdo", "provider.finance"})).detail,
              ::testing::HasSubstr(chain.oid("buyer") + " requires 1 of its finance keys"));
  const ShortId id = chain.made_by(also_signed_by(large, {"buyer.cdo", "buyer.finance"}));

  const SubjectKey key = policy_key(chain.oid("buyer"));
  ASSERT_EQ(chain.ledger().subject(key).value()->count(), 2u);
  proto::PolicyMet met;
  ASSERT_TRUE(
      met.ParseFromString(decode_effect(chain.ledger().index().history(key, 1, 2)->at(0).effect)->fields));
  EXPECT_EQ(met.subject(), contract_key(id));
  EXPECT_EQ(met.amount_minor(), 50'000'000);
  EXPECT_EQ(met.approvers_size(), 3);
}

TEST_F(ApprovalPolicies, take_the_highest_count_of_all_matching_rules_and_never_relax_a_built_in_one) {
  chain.must(policy_spec("buyer", {"record_type: 16 min_amount_minor: 100 finance_keys: 2",
                                   "record_type: 16 finance_keys: 1", "record_type: 29 cdo_keys: 1"}));
  EXPECT_EQ(submit(also_signed_by(order(99), {"buyer.finance"})), "E_OK");
  EXPECT_EQ(submit(also_signed_by(order(100), {"buyer.finance"})), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(order(100), {"buyer.finance", "buyer.finance-2"})), "E_OK");
  chain.fund("buyer", 100);
  RecordSpec payout = chain.payout_spec("buyer", 100);
  payout.author = "buyer.cdo";
  EXPECT_EQ(submit(payout), "E_POLICY");
}

TEST_F(ApprovalPolicies, apply_within_the_block_that_sets_them) {
  const auto block = chain.execute(
      {chain.envelope({order(1), policy_spec("buyer", {"record_type: 16 cdo_keys: 1"}), order(1)})});
  EXPECT_EQ(block.outcomes.at(0).error.code, Code::E_OK);
  EXPECT_EQ(block.outcomes.at(2).error.code, Code::E_POLICY);
}

TEST_F(ApprovalPolicies, use_the_larger_total_of_an_amendment) {
  chain.must(policy_spec("buyer", {kLargeContracts}));
  const ShortId id = chain.made_by(contract(49'999'999));
  EXPECT_EQ(submit(amendment(id, 50'000'000)), "E_POLICY");
  chain.must(also_signed_by(amendment(id, 50'000'000), {"buyer.cdo", "buyer.finance"}));
  EXPECT_EQ(submit(amendment(id, 1)), "E_POLICY");
  EXPECT_EQ(submit(chain.terminate_spec({"provider", "buyer"}, id)), "E_POLICY");
}

TEST_F(ApprovalPolicies, treat_any_amount_in_another_currency_as_large) {
  proto::ApprovalPolicy body = policy_body({kLargeContracts});
  body.mutable_set()->set_currency("USD");
  chain.must(spec("buyer", kRecordPolicy, body));
  EXPECT_EQ(submit(contract(1)), "E_POLICY");
}

TEST_F(ApprovalPolicies, bind_majority_holders_and_a_cosigning_registrar_from_a_grade) {
  const auto accept = [&] { return chain.order_accept_spec("provider", chain.made_by(order(1))); };
  chain.must(policy_spec("provider", {"record_type: 16 min_grade: 3 officer_keys: 1"}));
  EXPECT_EQ(submit(accept()), "E_OK");
  chain.must(policy_spec("provider", {"record_type: 16 min_grade: 2 officer_keys: 1"}));
  EXPECT_EQ(submit(accept()), "E_POLICY");

  chain.must(policy_spec("registrar", {"record_type: 11 min_grade: 2 finance_keys: 1"}));
  const auto body = transfer_body(chain, sale.product, "provider", {{"vendor-b", 1'000}}, 1'000);
  const RecordSpec transfer = with_registrar(chain, spec("provider.cdo", kRights, body, {"vendor-b.cdo"}));
  EXPECT_EQ(submit(transfer), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(transfer, {"registrar.finance"})), "E_OK");
}

TEST_F(ApprovalPolicies, measure_a_refund_by_its_sale) {
  chain.fund("buyer", 1'000);
  const ShortId event = chain.settle_whole("provider", "buyer", chain.made_by(contract(1'000)), 1, 1'000);
  chain.must(policy_spec("provider", {"record_type: 24 min_amount_minor: 1001 finance_keys: 3"}));
  EXPECT_EQ(submit(chain.exchange_refund_spec("provider", event, 1)), "E_OK");
  chain.must(policy_spec("provider", {"record_type: 24 min_amount_minor: 1000 finance_keys: 3"}));
  EXPECT_EQ(submit(chain.exchange_refund_spec("provider", event, 1)), "E_POLICY");
}

TEST_F(ApprovalPolicies, add_up_the_payouts_of_a_day) {
  chain.fund("buyer", 1'000);
  chain.must(policy_spec("buyer", {"record_type: 29 min_amount_minor: 100 cdo_keys: 1"}));
  chain.must(chain.payout_spec("buyer", 99));
  EXPECT_EQ(submit(chain.payout_spec("buyer", 1)), "E_POLICY");
  chain.advance_ms(2 * kDayMs);
  EXPECT_EQ(submit(chain.payout_spec("buyer", 1)), "E_OK");
}

TEST_F(ApprovalPolicies, restrict_payouts_to_registered_accounts) {
  chain.fund("buyer", 1'000);
  const ShortId earlier = chain.order_payout("buyer", 1);
  proto::ApprovalPolicy policy = policy_body({});
  policy.mutable_set()->set_registered_payouts_only(true);
  chain.must(spec("buyer", kRecordPolicy, policy));
  EXPECT_EQ(submit(chain.payout_spec("buyer", 1)), "E_POLICY");
  EXPECT_EQ(submit(chain.paid_spec(earlier, "T-1")), "E_OK");

  proto::PayoutRequest body;
  const auto send = [&](const std::string& key, auto* operation) {
    operation->set_payee(chain.oid("buyer"));
    operation->set_exchange(chain.oid("exchange"));
    operation->set_currency("CNY");
    *operation->mutable_account() = data_digest("registered", true);
    RecordSpec record = spec(key, kPayout, body);
    record.version = 2;
    return submit(record);
  };
  body.mutable_register_()->set_bank_name("ICBC");
  body.mutable_register_()->set_last_four("4711");
  ASSERT_EQ(send("buyer", body.mutable_register_()), "E_OK");
  ASSERT_EQ(send("bank.finance", body.mutable_confirm()), "E_OK");
  body.mutable_order()->set_amount_minor(1);
  *body.mutable_order()->mutable_reference() = data_digest("reference");
  EXPECT_EQ(send("buyer.finance", body.mutable_order()), "E_OK");
}

TEST_F(ApprovalPolicies, that_nobody_can_satisfy_allow_rejections_revocations_and_their_own_removal) {
  const ShortId deal = delivered(), first = chain.made_by(order(1)), second = chain.made_by(order(1));
  const ShortId mandate = chain.made_by(mandate_spec(chain, mandate_terms(chain, "buyer")));
  for (const char* who : {"buyer", "provider"})
    chain.must(policy_spec(
        who, {"record_type: 4 cdo_keys: 3", "record_type: 16 cdo_keys: 3", "record_type: 22 cdo_keys: 3"}));
  EXPECT_EQ(submit(chain.accept_spec("buyer", deal, 1)), "E_POLICY");
  EXPECT_EQ(submit(chain.reject_spec("buyer", deal, 1)), "E_OK");
  EXPECT_EQ(submit(mandate_revocation("buyer", mandate)), "E_OK");
  proto::Order body;
  body.mutable_cancel()->set_order(id_text(first));
  EXPECT_EQ(submit(spec("buyer", kOrder, body)), "E_OK");
  body.mutable_reject()->set_order(id_text(second));
  EXPECT_EQ(submit(spec("provider", kOrder, body)), "E_OK");
  EXPECT_EQ(submit(order(1)), "E_POLICY");
  chain.must(policy_spec("buyer", {}));
  EXPECT_EQ(submit(order(1)), "E_OK");
}

TEST_F(ApprovalPolicies, cannot_make_a_title_lapse) {
  const Seconds ends_s = chain.read<proto::TitleState>(title_key(sale.product))->ends_s();
  chain.must(policy_spec("provider", {"record_type: 7 cdo_keys: 3"}));
  chain.set_time_ms(ledger_ms(ends_s - 5 * kDay));
  proto::TitleUpdate body;
  body.mutable_renew()->set_subject(id_text(sale.product));
  body.mutable_renew()->set_to_s(ends_s + kDay);
  EXPECT_EQ(submit(spec("provider", 7, body)), "E_OK");
}

TEST_F(ApprovalPolicies, are_validated) {
  const auto set = [&](const std::string& rule) { return submit(policy_spec("buyer", {rule})); };
  for (const int type : {0, 2, 3, 37, 39, 40, 65'553})
    EXPECT_EQ(set(fmt::format("record_type: {} cdo_keys: 1", type)), "E_TYPE") << type;
  EXPECT_EQ(set("record_type: 17"), "E_LIMIT");
  EXPECT_EQ(set("record_type: 17 officer_keys: 4"), "E_LIMIT");
  EXPECT_EQ(set("record_type: 17 cdo_keys: 1 min_amount_minor: 9223372036854775807"), "E_AMOUNT");
  EXPECT_EQ(set("record_type: 17 cdo_keys: 1 min_grade: 6"), "E_FORMAT");
  EXPECT_EQ(set("record_type: 11 cdo_keys: 1 min_amount_minor: 1"), "E_FORMAT");
  EXPECT_EQ(set("record_type: 29 cdo_keys: 1 min_grade: 1"), "E_FORMAT");
  EXPECT_EQ(submit(policy_spec("buyer", std::vector(17, kLargeContracts))), "E_LIMIT");
  EXPECT_EQ(submit(policy_spec("buyer", std::vector(16, kLargeContracts))), "E_OK");
  EXPECT_EQ(submit(policy_spec("buyer.cdo", {})), "E_POLICY");
  proto::ApprovalPolicy body;
  EXPECT_EQ(submit(spec("buyer", kRecordPolicy, body)), "E_FORMAT");
  body.mutable_set()->set_currency("ABC");
  EXPECT_EQ(submit(spec("buyer", kRecordPolicy, body)), "E_CURRENCY");
}

TEST_F(ApprovalPolicies, cannot_be_probed_with_expectations) {
  chain.must(policy_spec("buyer", {kLargeContracts}));
  RecordSpec record = also_signed_by(contract(50'000'000), {"buyer.cdo", "buyer.finance"});
  for (const std::uint64_t version : {1u, 2u}) {
    record.expects[policy_key(chain.oid("buyer"))] = version;
    EXPECT_EQ(submit(record), "E_REF");
  }
}

class ControlsUpgrade : public ControlledDeals {
 protected:
  ControlsUpgrade() : ControlledDeals(2) {}
};

TEST_F(ControlsUpgrade, covers_contracts_from_rules_2) {
  const ShortId large = chain.made_by(contract(50'000'000)), small = chain.made_by(contract(1));
  EXPECT_EQ(submit(policy_spec("buyer", {kLargeContracts})), "E_TYPE");
  EXPECT_EQ(submit(mandate_spec(chain, mandate_terms(chain, "buyer"))), "E_TYPE");
  chain.upgrade_to(3);
  chain.must(policy_spec("buyer", {kLargeContracts}));
  EXPECT_EQ(submit(amendment(large, 1)), "E_POLICY");
  const ShortId mandate = chain.made_by(mandate_spec(chain, mandate_terms(chain, "buyer")));
  EXPECT_EQ(submit(as_agent(chain, mandate, amendment(small, 2), {"provider", "exchange"})), "E_OK");
}

class PolicyCooling : public ::testing::Test {
 protected:
  void SetUp() override { chain.must(policy_spec("buyer", {"record_type: 4 finance_keys: 1"})); }
  void TearDown() override { EXPECT_EQ(findings_in(chain), ""); }

  void wait_ms(std::uint64_t duration) {
    chain.advance_ms(duration);
    proto::ClockMove move;
    move.set_to_ms(chain.time_ms());
    chain.must(spec("exchange", kClock, move));
  }
  std::string grant() { return chain.submit_name(mandate_spec(chain, mandate_terms(chain, "buyer"))); }
  std::string cancel(const std::string& key) {
    proto::ApprovalPolicy body;
    body.mutable_cancel();
    return chain.submit_name(spec(key, kRecordPolicy, body));
  }
  std::vector<Task> tasks() {
    const SubjectKey key = policy_key(chain.oid("buyer"));
    const auto read = [this](const SubjectKey& subject) { return chain.ledger().subject(subject); };
    return find_tasks(chain.genesis(), read, chain.time_ms(), std::span(&key, 1), "")->front().tasks;
  }

  TradeChain chain{{.clock = proto::CLOCK_SCRIPTED,
                    .profile = proto::PROFILE_PRODUCTION,
                    .rules = TestChain::rules_from(3)}};
};

TEST_F(PolicyCooling, delays_a_change_and_lists_it_as_a_task) {
  wait_ms(kDayMs - 1'000);
  EXPECT_EQ(grant(), "E_OK");
  EXPECT_EQ(tasks().at(0).due_ms, chain.time_ms() + 1'000);
  EXPECT_EQ(tasks().at(0).actors, std::vector{chain.oid("buyer")});
  wait_ms(1'000);
  EXPECT_EQ(grant(), "E_POLICY");
  EXPECT_TRUE(tasks().empty());
  EXPECT_EQ(cancel("buyer"), "E_STATE");
}

TEST_F(PolicyCooling, restarts_when_the_change_is_replaced) {
  wait_ms(kDayMs - 1'000);
  chain.must(policy_spec("buyer", {"record_type: 4 cdo_keys: 1"}));
  wait_ms(1'000);
  EXPECT_EQ(grant(), "E_OK");
}

TEST_F(PolicyCooling, lets_the_cdo_cancel_until_an_officer_revokes_its_key) {
  wait_ms(kDayMs);
  chain.must(policy_spec("buyer", {}));
  EXPECT_EQ(cancel("buyer.finance"), "E_POLICY");
  EXPECT_EQ(cancel("buyer.cdo"), "E_OK");
  wait_ms(kDayMs);
  chain.must(spec("buyer", kKey, revocation(chain, "buyer.cdo")));
  chain.must(policy_spec("buyer", {}));
  EXPECT_EQ(cancel("buyer.cdo"), "E_KEY_REVOKED");
  EXPECT_EQ(grant(), "E_POLICY");
  wait_ms(kDayMs);
  EXPECT_EQ(grant(), "E_OK");
}

TEST_F(PolicyCooling, lets_a_suspended_organisation_only_cancel) {
  chain.must(spec("regulator", kOrg, suspension(chain.oid("buyer"))));
  EXPECT_EQ(chain.submit_name(policy_spec("buyer", {})), "E_ORG_SUSPENDED");
  EXPECT_EQ(cancel("buyer"), "E_OK");
}

}  // namespace
}  // namespace circula::ledger::testing
