// All money can be paid out: late returns, takeovers, pinned parties, residual payouts and repayments.
// Each chain starts under rules 2.
#include <gtest/gtest.h>

#include "ledger/assets/reg_order.pb.h"
#include "ledger/money/deposit.pb.h"
#include "ledger/money/posting.h"
#include "ledger/tasks.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/bank_chain.h"

namespace circula::ledger::testing {
namespace {

class StrandedMoney : public ::testing::Test {
 protected:
  void SetUp() override {
    chain_.admit_bank("bank-2");
    chain_.fund("buyer", 10'000);
  }
  void TearDown() override {
    EXPECT_EQ(chain_.check_books(), "");
    EXPECT_EQ(findings_in(chain_), "");
  }

  std::string submit(const RecordSpec& record) { return chain_.submit_name(record); }
  static RecordSpec in_version(std::uint16_t version, RecordSpec record) {
    record.version = version;
    return record;
  }
  static RecordSpec alone(RecordSpec record) {
    record.signers.clear();
    return record;
  }
  std::string paid(const std::string& bank, const ShortId& payout) {
    chain_.use(bank);
    return submit(chain_.paid_spec(payout, "sent " + std::to_string(++references_)));
  }
  std::string returned(const std::string& bank, const ShortId& payout) {
    chain_.use(bank);
    return submit(chain_.returned_spec(payout, "returned " + std::to_string(++references_)));
  }
  void replace(const std::string& before, const std::string& after) {
    require_ok(chain_.appoint(before, after));
    chain_.advance_ms(1'000);
  }
  ShortId pending_at_replaced_bank() {
    replace("bank", "bank-2");
    const ShortId payout = chain_.order_payout("buyer", 100);
    replace("bank-2", "bank");
    return payout;
  }
  Code release(const std::string& name) {
    proto::Proposal proposal;
    proposal.mutable_release()->set_oid(chain_.oid(name));
    return chain_.decide(proposal).code;
  }
  void suspend(const std::string& name) {
    proto::Org body;
    body.mutable_suspend()->set_oid(chain_.oid(name));
    chain_.must(spec("regulator", kOrg, body));
  }
  void freeze(const std::string& name) {
    constexpr std::uint16_t kRegOrder = 33;
    proto::RegOrder body;
    body.mutable_freeze()->set_organisation(chain_.oid(name));
    body.mutable_freeze()->set_reason("inquiry");
    *body.mutable_freeze()->mutable_document() = data_digest("order");
    chain_.must(spec("regulator", kRegOrder, body));
  }
  std::string leave(const std::string& name) {
    proto::Org body;
    body.mutable_exit()->set_oid(chain_.oid(name));
    return submit(spec(name, kOrg, body, {"exchange"}));
  }
  RecordSpec residual(const std::string& payee, std::int64_t amount_minor, bool fund = false,
                      const std::string& approver = "regulator") {
    proto::PayoutRecovery body;
    proto::ResidualPayout& order = *body.mutable_residual();
    order.set_payee(chain_.oid(payee));
    order.set_exchange(chain_.oid("exchange"));
    order.set_currency("CNY");
    order.set_amount_minor(amount_minor);
    *order.mutable_account() = data_digest("account");
    order.set_guarantee_fund(fund);
    order.set_approver(chain_.oid(approver));
    return in_version(3, spec("exchange", kPayout, body, {approver}));
  }
  std::string repay(const std::string& author, const std::string& debtor) {
    proto::PayoutRecovery body;
    body.mutable_repay()->set_oid(chain_.oid(debtor));
    body.mutable_repay()->set_exchange(chain_.oid("exchange"));
    body.mutable_repay()->set_currency("CNY");
    return submit(in_version(3, spec(author, kPayout, body)));
  }

  OnSale shared_with_vendor() {
    RevenueAgreement terms = all_to(chain_.oid("provider"));
    terms.steps = {SplitStep{{part(chain_.oid("provider"), 700'000), part(chain_.oid("vendor-b"), 300'000)}}};
    return chain_.put_on_sale("provider", "Index", 1'000, terms);
  }
  ShortId sign(const OnSale& sale) { return chain_.signed_contract(sale, "provider", "buyer", {1'000}); }
  void settle(const ShortId& contract) { (void)chain_.settle_whole("provider", "buyer", contract, 1, 1'000); }
  void drop_vendor(const OnSale& sale) {
    chain_.advance_ms(1'000);
    chain_.next_version("provider", sale.agreement, sale.product, 2, all_to(chain_.oid("provider")));
    chain_.advance_ms(1'000);
    chain_.execute({});
  }

  BankChain chain_{2};

 private:
  unsigned references_ = 0;
};

TEST_F(StrandedMoney, a_paid_payout_can_be_returned_once_from_rules_3) {
  const ShortId payout = chain_.order_payout("buyer", 500);
  chain_.must(chain_.paid_spec(payout, "out"));
  const std::int64_t paid_at_s = chain_.now_s();
  EXPECT_EQ(returned("bank", payout), "E_STATE");
  chain_.upgrade_to(3);
  chain_.advance_ms(kDayMs);
  EXPECT_EQ(submit(chain_.returned_spec(payout, "out")), "E_BANK_REF");
  EXPECT_EQ(returned("bank", payout), "E_OK");
  EXPECT_EQ(chain_.available("buyer"), 10'000);
  EXPECT_EQ(chain_.open_items("buyer"), 1U) << "its balance";
  EXPECT_EQ(chain_.read<proto::PayoutState>(payout_key(payout))->ended_at_s(), paid_at_s);
  EXPECT_EQ(returned("bank", payout), "E_STATE");
  EXPECT_EQ(paid("bank", payout), "E_STATE");
}

TEST_F(StrandedMoney, a_replaced_bank_cannot_create_money_by_a_late_return) {
  chain_.upgrade_to(3);
  const ShortId payout = pending_at_replaced_bank();
  ASSERT_EQ(paid("bank-2", payout), "E_OK");
  EXPECT_EQ(returned("bank-2", payout), "E_BANK");
  EXPECT_EQ(returned("bank", payout), "E_OK");
  EXPECT_EQ(chain_.open_items("bank") + chain_.open_items("bank-2"), 0U);
}

TEST_F(StrandedMoney, a_suspended_bank_can_only_return_payouts_and_only_once_replaced) {
  const ShortId payout = pending_at_replaced_bank();
  suspend("bank-2");
  EXPECT_EQ(returned("bank-2", payout), "E_ORG_SUSPENDED");
  chain_.upgrade_to(3);
  EXPECT_EQ(returned("bank", payout), "E_BANK");
  EXPECT_EQ(paid("bank-2", payout), "E_ORG_SUSPENDED");
  EXPECT_EQ(returned("bank-2", payout), "E_OK");
  const ShortId current = chain_.order_payout("buyer", 100);
  suspend("bank");
  EXPECT_EQ(returned("bank", current), "E_ORG_SUSPENDED");
}

TEST_F(StrandedMoney, a_takeover_needs_the_current_bank_and_an_approver) {
  chain_.upgrade_to(3);
  const ShortId payout = pending_at_replaced_bank();
  EXPECT_EQ(release("bank-2"), Code::E_OPEN_ITEMS);
  EXPECT_EQ(submit(chain_.take_over_spec("bank", ShortId{}, "regulator")), "E_NOT_FOUND");
  EXPECT_EQ(submit(chain_.take_over_spec("bank-2", payout, "regulator")), "E_BANK");
  EXPECT_EQ(submit(chain_.take_over_spec("bank", payout, "exchange")), "E_ROLE");
  for (const char* approver : {"regulator", "bank-2.finance"})
    EXPECT_EQ(submit(alone(chain_.take_over_spec("bank", payout, approver))), "E_POLICY");
  EXPECT_EQ(submit(chain_.take_over_spec("bank", payout, "bank-2.finance")), "E_OK");
  EXPECT_EQ(submit(chain_.take_over_spec("bank", payout, "regulator")), "E_DUPLICATE");
  EXPECT_EQ(paid("bank-2", payout), "E_BANK");
  EXPECT_EQ(release("bank-2"), Code::E_OK);
  EXPECT_EQ(chain_.open_items("bank"), 1U);
  EXPECT_EQ(paid("bank", payout), "E_OK");
  EXPECT_EQ(chain_.open_items("bank"), 0U);
  EXPECT_EQ(submit(chain_.take_over_spec("bank", payout, "regulator")), "E_STATE");
}

TEST_F(StrandedMoney, an_older_payout_needs_a_takeover_after_its_bank_has_exited) {
  const ShortId first = pending_at_replaced_bank(), second = pending_at_replaced_bank();
  ASSERT_EQ(release("bank-2"), Code::E_OK);
  EXPECT_EQ(paid("bank", first), "E_OK");
  const auto task = [&] {
    const auto read = [&](const SubjectKey& key) { return chain_.ledger().subject(key); };
    const std::vector keys{payout_key(second)};
    const Task next =
        find_tasks(chain_.genesis(), read, chain_.time_ms(), keys, {}).value().at(0).tasks.at(0);
    return chain_.name_of(next.actors.at(0)) + " " + std::string(next.action);
  };
  EXPECT_EQ(task(), "bank pay");
  chain_.upgrade_to(3);
  EXPECT_EQ(task(), "bank take_over");
  EXPECT_EQ(paid("bank", second), "E_BANK");
  chain_.must(chain_.take_over_spec("bank", second, "regulator"));
  EXPECT_EQ(task(), "bank pay");
  EXPECT_EQ(paid("bank", second), "E_OK");
}

TEST_F(StrandedMoney, a_party_cannot_exit_until_the_last_pinning_contract_ends) {
  const OnSale sale = shared_with_vendor();
  const ShortId older = sign(sale);
  chain_.upgrade_to(3);
  settle(sign(sale));
  const ShortId first = sign(sale), second = sign(sale);
  drop_vendor(sale);
  (void)sign(sale);  // pins version 2
  settle(older);
  settle(first);
  chain_.pay_out("vendor-b", 900);
  EXPECT_EQ(leave("vendor-b"), "E_OPEN_ITEMS");
  chain_.must(chain_.terminate_spec({"provider", "buyer"}, second));
  EXPECT_EQ(leave("vendor-b"), "E_OK");
}

TEST_F(StrandedMoney, suspense_from_rules_2_is_paid_out_by_the_exchange_and_a_regulator) {
  const OnSale sale = shared_with_vendor();
  const ShortId contract = sign(sale);
  drop_vendor(sale);
  ASSERT_EQ(leave("vendor-b"), "E_OK");
  settle(contract);
  EXPECT_EQ(submit(residual("vendor-b", 300)), "E_TYPE");
  chain_.upgrade_to(3);
  EXPECT_EQ(submit(residual("vendor-b", 0)), "E_AMOUNT");
  EXPECT_EQ(submit(residual("vendor-b", 301)), "E_FUNDS");
  EXPECT_EQ(submit(residual("provider", 1)), "E_STATE");
  EXPECT_EQ(submit(residual("vendor-b", 300, false, "bank")), "E_ROLE");
  RecordSpec unilateral = alone(residual("vendor-b", 300));
  EXPECT_EQ(submit(unilateral), "E_POLICY");
  unilateral.author = "regulator";
  EXPECT_EQ(submit(unilateral), "E_POLICY");
  const ShortId payout = chain_.made_by(residual("vendor-b", 300));
  EXPECT_EQ(paid("bank", payout), "E_OK");
  EXPECT_EQ(returned("bank", payout), "E_OK");
  EXPECT_EQ(chain_.balance(AccountKind::kSuspense, "vendor-b"), 300);
  EXPECT_EQ(paid("bank", chain_.made_by(residual("vendor-b", 300))), "E_OK");
  chain_.pay_out("provider", 700);
  chain_.pay_out("buyer", 9'000);
  EXPECT_EQ(chain_.balance(AccountKind::kBank, "exchange"), 0);
}

TEST_F(StrandedMoney, a_guarantee_fund_is_paid_only_to_its_exchange_and_not_while_frozen) {
  for (int part = 0; part < 2; ++part) chain_.feed_guarantee_fund(90'000'000);
  chain_.upgrade_to(3);
  EXPECT_EQ(submit(residual("buyer", 1, true)), "E_ROLE");
  for (int part = 0; part < 2; ++part)  // together above the threshold of I40
    EXPECT_EQ(paid("bank", chain_.made_by(residual("exchange", 85'000'000, true))), "E_OK");
  EXPECT_EQ(chain_.balance(AccountKind::kFund, "exchange"), 10'000'000);
  freeze("exchange");
  EXPECT_EQ(submit(residual("exchange", 1, true)), "E_FROZEN");
}

TEST_F(StrandedMoney, a_returned_payout_goes_back_to_the_account_that_it_came_from) {
  chain_.feed_guarantee_fund(500);
  chain_.fund("exchange", 70);
  chain_.upgrade_to(3);
  const ShortId late = chain_.made_by(residual("exchange", 200, true));
  EXPECT_EQ(paid("bank", late), "E_OK");
  chain_.must(chain_.returned_spec(late, "late"));
  chain_.must(chain_.returned_spec(chain_.made_by(residual("exchange", 300, true)), "closed"));
  chain_.must(chain_.returned_spec(chain_.order_payout("exchange", 70), "own"));
  EXPECT_EQ(chain_.balance(AccountKind::kFund, "exchange"), 500);
  EXPECT_EQ(chain_.available("exchange"), 70);
}

TEST_F(StrandedMoney, a_regulator_approves_only_within_its_region) {
  proto::Proposal proposal;
  *proposal.mutable_admit() =
      chain_.organisation_entry("remote", test_oid(950), {proto::ORG_KIND_REGULATOR}, "");
  proposal.mutable_admit()->mutable_profile()->set_region("650000");
  require_ok(chain_.decide(proposal));
  chain_.upgrade_to(3);
  EXPECT_EQ(submit(residual("exchange", 1, true, "remote")), "E_SCOPE");
}

TEST_F(StrandedMoney, a_balance_behind_many_claims_repays_them) {
  const ShortId deposit = chain_.made_by(spec("bank.finance", kFundsIn, chain_.funds_body("provider", 100)));
  chain_.pay_out("provider", 100);
  constexpr int kClaims = kClaimPaymentsMax + 2;
  for (int claim = 1; claim <= kClaims; ++claim) {
    proto::DepositChange body;
    body.mutable_correct()->set_deposit(id_text(deposit));
    body.mutable_correct()->set_oid(chain_.oid("provider"));
    body.mutable_correct()->set_amount_minor(100 - claim);
    chain_.must(in_version(2, spec("bank.finance", kFundsIn, body, {"exchange"})));
  }
  chain_.fund("provider", 100);
  chain_.upgrade_to(3);
  EXPECT_EQ(submit(chain_.payout_spec("provider", 1)), "E_CLAWBACK");
  EXPECT_EQ(repay("buyer", "provider"), "E_POLICY");
  EXPECT_EQ(repay("exchange", "provider"), "E_OK");
  EXPECT_EQ(chain_.available("bank"), kClaims);
  EXPECT_EQ(repay("provider", "provider"), "E_STATE");
  chain_.pay_out("provider", 100 - kClaims);
  freeze("provider");
  EXPECT_EQ(repay("provider", "provider"), "E_FROZEN");
}

}  // namespace
}  // namespace circula::ledger::testing
