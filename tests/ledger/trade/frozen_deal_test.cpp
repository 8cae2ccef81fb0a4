// A freeze keeps a deal's money in place, and puts neither party in default.
#include "tests/ledger/control_records.h"
#include "tests/ledger/idle.h"
#include "tests/ledger/title_safeguards.h"

namespace circula::ledger::testing {
namespace {

class FrozenDeals : public TitleSafeguards {
 protected:
  FrozenDeals() {
    chain.fund("buyer", 1'000);
    chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  }
  ShortId freeze_account(const std::string& owner, const std::string& exchange = "exchange") {
    proto::RegFreeze target;
    target.mutable_account()->set_oid(chain.oid(owner));
    target.mutable_account()->set_exchange(chain.oid(exchange));
    target.mutable_account()->set_currency("CNY");
    return freeze(target);
  }
  void deliver_and_accept() {
    chain.deliver("provider", contract, 1);
    chain.must(chain.accept_spec("buyer", contract, 1));
  }
  // The milestone is due after 10 days, and its cure period is 10 days.
  void lift_after_due_date(const ShortId& order) {
    upgrade();
    idle_for(chain, 30 * kDayMs);
    lift(order);
  }
  RecordSpec settlement() { return chain.exchange_settle_spec("exchange", contract, 1, 1'000); }
  std::string buyer_terminates() { return submit(chain.terminate_spec({"buyer"}, contract)); }

  const ShortId contract = chain.signed_contract(sale, "provider", "buyer", {1'000});
};
INSTANTIATE_TEST_SUITE_P(Safeguards, FrozenDeals, ::testing::ValuesIn(kSafeguardChains),
                         [](const auto& test) { return test.param; });

TEST_P(FrozenDeals, a_frozen_buyers_hold_is_not_settled) {
  deliver_and_accept();
  const ShortId order = freeze_account("buyer");
  upgrade();
  EXPECT_EQ(task_code(contract_key(contract)), if_guarded("E_FROZEN"));
  EXPECT_EQ(submit(settlement()), if_guarded("E_FROZEN"));
  if (!guarded()) return;
  chain.advance_ms(10 * kDayMs);
  EXPECT_EQ(submit(chain.exchange_settle_spec("provider", contract, 1, 1'000)), "E_FROZEN");
  lift(order);
  freeze_account("buyer", "exchange-2");
  EXPECT_EQ(submit(settlement()), "E_OK");
  EXPECT_EQ(chain.available("provider"), 1'000);
}

TEST_P(FrozenDeals, a_released_hold_stays_frozen) {
  freeze_account("buyer");
  upgrade();
  chain.must(chain.release_spec("buyer", contract, 1));
  EXPECT_EQ(chain.balance(AccountKind::kSuspense, "buyer"), 1'000);
}

TEST_P(FrozenDeals, a_frozen_exchanges_fund_advances_no_refund) {
  chain.feed_guarantee_fund(1'000);
  deliver_and_accept();
  const ShortId event = chain.made_by(settlement());
  chain.pay_out("provider", 1'000);
  freeze_account("exchange");
  upgrade();
  chain.must(also_signed_by(chain.exchange_refund_spec("provider", event, 1'000), {"regulator"}));
  EXPECT_EQ(chain.balance(AccountKind::kFund, "exchange"), guarded() ? 1'000 : 0);
  EXPECT_EQ(chain.balance(AccountKind::kDue, "buyer"), guarded() ? 1'000 : 0);
}

TEST_P(FrozenDeals, the_cure_period_runs_from_the_lifting) {
  chain.must(chain.start_spec("provider", contract, 1));
  lift_after_due_date(freeze(sale.product));
  idle_for(chain, 10 * kDayMs - 1'000);
  const std::vector<Task> before = tasks(contract_key(contract));
  EXPECT_EQ(buyer_terminates(), if_guarded("E_POLICY"));
  if (!guarded()) return;
  chain.advance_ms(1'000);
  ASSERT_EQ(before.size(), 1U);
  EXPECT_EQ(before[0].due_ms, chain.time_ms());
  EXPECT_EQ(tasks(contract_key(contract)).back().action, "end");
  EXPECT_EQ(buyer_terminates(), "E_OK");
}

TEST_P(FrozenDeals, a_rejected_delivery_can_be_repeated_after_the_lifting) {
  chain.deliver("provider", contract, 1);
  const ShortId order = freeze(asset, true);
  chain.must(chain.reject_spec("buyer", contract, 1));
  lift_after_due_date(order);
  EXPECT_EQ(tasks(contract_key(contract)).at(0).action, guarded() ? "deliver_again" : "end");
  EXPECT_EQ(submit(chain.complete_spec("provider", contract, 1)), guarded() ? "E_OK" : "E_LATE");
}

TEST_P(FrozenDeals, a_freeze_on_all_titles_extends_deadlines) {
  proto::RegFreeze target;
  target.set_data(asset_state(chain, asset).description().content().digest());
  target.set_with_products(true);
  lift_after_due_date(freeze(target));
  EXPECT_EQ(buyer_terminates(), if_guarded("E_POLICY"));
}

TEST_P(FrozenDeals, a_freeze_that_spared_the_product_extends_nothing) {
  lift_after_due_date(freeze(asset));
  EXPECT_EQ(buyer_terminates(), "E_OK");
}

}  // namespace
}  // namespace circula::ledger::testing
