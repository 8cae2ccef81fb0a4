// Rules 3: abuses of posted guarantees, claims, the guarantee fund and deposit corrections.
#include "ledger/money/deposit.pb.h"
#include "ledger/money/posting.h"
#include "ledger/values/calendar.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/institutions.h"

namespace circula::ledger::testing {
namespace {

class MoneySafeguards : public Institutions {
 protected:
  MoneySafeguards() {
    member("backer", "exchange");
    chain_.upgrade_to(3);
    chain_.fund("buyer", 10'000);
    wait_until("2026-06-01");
  }
  void TearDown() override { EXPECT_EQ(findings_in(chain_), ""); }

  void wait_until(const char* time) {
    const std::uint64_t end_ms = ledger_ms(parse_time(time).value());
    while (chain_.time_ms() < end_ms) move_clock(std::min(end_ms - chain_.time_ms(), 40 * kDayMs));
  }
  RevenueAgreement guaranteed(std::int64_t amount = 1'000) {
    RevenueAgreement terms = all_to(oid("provider"));
    terms.guarantees = {{oid("provider"), oid("backer"), amount}};
    terms.guaranteed_at = oid("exchange");
    return terms;
  }
  void list() { sale_ = chain_.put_on_sale("provider", "roads", 1'000, guaranteed()); }
  ShortId contract() { return chain_.signed_contract(sale_, "provider", "buyer", {1'000}); }
  RecordSpec close(const char* month, const std::string& by = "provider") {
    const Period days = parse_period(month).value();
    return chain_.close_spec(by, sale_.agreement, days.from, days.to);
  }
  void drop_guarantee() {
    chain_.advance_ms(1'000);
    must(chain_.by_cdos(kAgreement,
                        chain_.version_body(sale_.agreement, sale_.product, 2, all_to(oid("provider"))),
                        {"provider"}));
  }
  std::string backer_exits() { return submit(spec("backer", kOrg, exit_of(oid("backer")), {"exchange"})); }
  std::int64_t owed(const std::string& name) { return chain_.balance(AccountKind::kOwed, name); }
  RecordSpec refund(const ShortId& event, std::int64_t amount) {
    return chain_.exchange_refund_spec("provider", event, amount);
  }
  ShortId sale_paid_out() {
    list();
    const ShortId event = chain_.settle_whole("provider", "buyer", contract(), 1, 1'000);
    chain_.pay_out("provider", chain_.available("provider"));
    return event;
  }
  ShortId deposit(const std::string& owner) {
    return chain_.made_by(spec("bank.finance", kFundsIn, chain_.funds_body(owner, 700)));
  }
  RecordSpec reassignment(const ShortId& id) {
    proto::DepositChange body;
    body.mutable_correct()->set_deposit(id_text(id));
    body.mutable_correct()->set_oid(oid("merchant"));
    body.mutable_correct()->set_amount_minor(700);
    RecordSpec record = spec("bank.finance", kFundsIn, body);
    if (chain_.ledger().rules().has(Feature::kCosignedCorrections)) record.signers = {"exchange"};
    record.version = 2;
    return record;
  }

  OnSale sale_;
};

TEST_F(MoneySafeguards, a_sale_settled_after_the_close_counts_in_the_month_of_its_settlement) {
  list();
  const ShortId punctual = chain_.settle_whole("provider", "buyer", contract(), 1, 1'000);
  const ShortId delayed = contract();
  must(chain_.hold_spec("buyer", delayed, 1, 1'000));
  chain_.deliver("provider", delayed, 1);
  must(chain_.accept_spec("buyer", delayed, 1));
  wait_until("2026-07-10");
  must(close("2026-06"));
  const ShortId late = chain_.made_by(chain_.exchange_settle_spec("exchange", delayed, 1, 1'000));
  must(also_signed_by(refund(punctual, 500), {"regulator"}));
  wait_until("2026-08-10");
  must(refund(late, 30));
  must(close("2026-07"));
  EXPECT_EQ(owed("backer"), 30);
}

TEST_F(MoneySafeguards, a_refund_below_a_closed_guarantee_requires_a_regulator) {
  list();
  const ShortId first = chain_.settle_whole("provider", "buyer", contract(), 1, 1'000);
  const ShortId second = chain_.settle_whole("provider", "buyer", contract(), 1, 1'000);
  EXPECT_EQ(submit(refund(first, 900)), "E_OK");
  wait_until("2026-07-10");
  must(close("2026-06"));
  EXPECT_EQ(submit(refund(first, 100)), "E_OK") << "the remaining income equals the guarantee";
  EXPECT_EQ(submit(refund(second, 1)), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(refund(second, 1), {"regulator"})), "E_OK");
}

TEST_F(MoneySafeguards, a_guarantee_requires_finance_approval_and_obeys_policies) {
  const ShortId asset = chain_.product("provider", "roads");
  const auto registration = [&](std::int64_t amount) {
    return chain_.agreement_spec("provider", asset, guaranteed(amount));
  };
  RecordSpec by_cdos = registration(1);
  std::erase(by_cdos.signers, "backer.finance");
  EXPECT_EQ(submit(by_cdos), "E_POLICY");
  EXPECT_EQ(submit(registration(500'000'000)), "E_POLICY") << "requires two finance keys";
  must(policy_spec("backer", {"record_type: 26 min_amount_minor: 5000 officer_keys: 1"}));
  EXPECT_EQ(submit(registration(5'000)), "E_POLICY");
  EXPECT_EQ(submit(registration(4'999)), "E_OK");
}

TEST_F(MoneySafeguards, a_suspended_guarantor_keeps_its_balance_and_owes_the_top_up) {
  list();
  chain_.fund("backer", 1'000);
  must(spec("regulator", kOrg, suspension(oid("backer"))));
  wait_until("2026-07-10");
  must(close("2026-06"));
  EXPECT_EQ(chain_.available("backer"), 1'000);
  EXPECT_EQ(owed("backer"), 1'000);
}

TEST_F(MoneySafeguards, a_guarantor_exits_only_after_paying_for_every_period) {
  list();
  wait_until("2026-08-01");
  drop_guarantee();
  wait_until("2026-08-10");
  for (const char* month : {"2026-07", "2026-06"}) {
    EXPECT_EQ(backer_exits(), "E_OPEN_ITEMS");
    must(close(month, "backer"));
    chain_.fund("backer", 1'000);
  }
  EXPECT_EQ(backer_exits(), "E_OK");
}

TEST_F(MoneySafeguards, a_former_guarantor_can_close_the_days_that_retain_it) {
  list();
  drop_guarantee();
  wait_until("2026-08-10");
  EXPECT_EQ(submit(close("2026-07", "backer")), "E_ROLE");
  must(close("2026-06", "backer"));
  EXPECT_EQ(backer_exits(), "E_OK");
}

TEST_F(MoneySafeguards, the_fund_advances_only_with_a_regulators_signature) {
  chain_.feed_guarantee_fund(1'000);
  const ShortId event = sale_paid_out();
  must(refund(event, 100));
  must(also_signed_by(refund(event, 200), {"bank"}));
  must(also_signed_by(refund(event, 400), {"regulator"}));
  EXPECT_EQ(chain_.balance(AccountKind::kFund, "exchange"), 600);
  EXPECT_EQ(chain_.balance(AccountKind::kDue, "buyer"), 300);
}

TEST_F(MoneySafeguards, sham_claims_block_neither_refunds_nor_corrections) {
  const ShortId mistaken = deposit("provider");
  const ShortId event = sale_paid_out();
  const ShortId honest = chain_.signed_contract(sale_, "provider", "vendor-b", {1'000});
  chain_.fund("vendor-b", 1'000);
  const ShortId honest_event = chain_.settle_whole("provider", "vendor-b", honest, 1, 1'000);
  chain_.pay_out("provider", 1'000);
  for (int count = 0; count < kRulingClaimsMax; ++count) must(refund(event, 1));
  must(refund(honest_event, 1'000));
  must(reassignment(mistaken));
  EXPECT_EQ(chain_.account("claw", "provider").claims_size(), kClaimsMax + 2);
  EXPECT_EQ(chain_.balance(AccountKind::kDue, "buyer"), kRulingClaimsMax);
  EXPECT_EQ(chain_.balance(AccountKind::kDue, "bank"), 700);
  EXPECT_EQ(chain_.check_books(), "");
}

TEST_F(MoneySafeguards, a_frozen_bank_corrects_only_the_deposits_of_others) {
  const ShortId own = deposit("bank"), other = deposit("provider");
  must(plain_freeze_spec(oid("bank")));
  EXPECT_EQ(submit(reassignment(own)), "E_FROZEN");
  EXPECT_EQ(submit(reassignment(other)), "E_OK");
}

TEST_F(MoneySafeguards, a_bank_corrects_its_own_deposit_only_if_it_has_the_money) {
  const ShortId own = deposit("bank");
  must(chain_.payout_spec("bank", 1));
  EXPECT_EQ(submit(reassignment(own)), "E_FUNDS");
  chain_.fund("bank", 1);
  EXPECT_EQ(submit(reassignment(own)), "E_OK");
}

}  // namespace
}  // namespace circula::ledger::testing
