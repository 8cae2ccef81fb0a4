// A regulator's freeze: nothing of its target moves until it is lifted, and nothing is lost.
#include "ledger/assets/reg_order.h"

#include <gtest/gtest.h>

#include "ledger/assets/title.pb.h"
#include "tests/ledger/bank_chain.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger {
namespace {

using namespace testing;

constexpr std::uint16_t kRegOrderType = 33;
constexpr std::int64_t kPrice = 10'000, kHalf = kPrice / 2;

RevenueAgreement half_each(const std::string& one, const std::string& other) {
  RevenueAgreement terms = all_to(one);
  terms.steps = {SplitStep{{part(std::min(one, other), 500'000), part(std::max(one, other), 500'000)}}};
  return terms;
}

class RegOrders : public ::testing::Test {
 protected:
  void SetUp() override {
    sale = chain.put_on_sale("provider", "roads", kPrice,
                             half_each(chain.oid("provider"), chain.oid("vendor-b")));
    chain.fund("buyer", 5 * kPrice);
  }
  template <class Fill>
  std::string freeze(const Fill& fill, const std::string& by = "regulator") {
    proto::RegOrder body;
    proto::RegFreeze& order = *body.mutable_freeze();
    order.set_reason("an inquiry");
    *order.mutable_document() = data_digest("order");
    fill(order);
    Error said;
    newest =
        ShortId::from(chain.submit_for_id(spec(by, kRegOrderType, body), &said).view().first(ShortId::kSize));
    return std::string(name(said.code));
  }
  std::string lift(const ShortId& order) {
    proto::RegOrder body;
    body.mutable_unfreeze()->set_reg_order(std::string(order.text()));
    body.mutable_unfreeze()->set_reason("it is over");
    return std::string(name(chain.submit(spec("regulator", kRegOrderType, body)).code));
  }
  std::string outcome_of(const RecordSpec& record) { return std::string(name(chain.submit(record).code)); }

  TradeChain chain{TestChain::Options{.clock = proto::CLOCK_SCRIPTED, .rules = TestChain::rules_from(2)}};
  OnSale sale;
  ShortId newest{};
};

TEST_F(RegOrders, stop_what_was_made_of_the_data_if_they_say_so) {
  const ShortId contract = chain.signed_contract(sale, "provider", "buyer", {kPrice});
  chain.must(chain.hold_spec("buyer", contract, 1, kPrice));
  const auto version = chain.read<proto::ProductVersionState>(product_key(sale.product, 1));
  const std::string asset = version->ancestors(0);
  const auto of_the_data = [&](bool with_products) {
    return freeze([&](proto::RegFreeze& order) {
      order.set_subject(asset);
      order.set_with_products(with_products);
    });
  };
  EXPECT_EQ(freeze([&](proto::RegFreeze& order) { order.set_subject(asset); }, "buyer"), "E_ROLE");
  EXPECT_EQ(of_the_data(false), "E_OK");
  EXPECT_NO_THROW((void)chain.ordered(sale, "buyer")) << "its products are sold on";
  EXPECT_EQ(of_the_data(true), "E_OK");
  const Error refused = chain.submit(chain.order_spec("buyer", sale.listing, kPrice, 1, 1, 1000));
  EXPECT_EQ(refused.code, Code::E_FROZEN);
  EXPECT_NE(refused.detail.text().find(object_text(ObjectKind::kRegOrder, newest)), std::string::npos)
      << refused.detail;
  EXPECT_EQ(outcome_of(chain.start_spec("provider", contract, 1)), "E_FROZEN");
  EXPECT_EQ(outcome_of(chain.release_spec("buyer", contract, 1)), "E_FROZEN");
  EXPECT_EQ(outcome_of(chain.terminate_spec({"provider", "buyer"}, contract)), "E_FROZEN");

  // What is on hold stays there, also beyond its time.
  chain.advance_ms(2'000 * kDayMs);
  chain.fund("buyer", 1);
  EXPECT_EQ(chain.available("buyer"), 4 * kPrice + 1);
  EXPECT_EQ(lift(newest), "E_OK");
  EXPECT_EQ(lift(newest), "E_STATE");
  EXPECT_EQ(outcome_of(chain.release_spec("buyer", contract, 1)), "E_OK");
  EXPECT_EQ(chain.available("buyer"), 5 * kPrice + 1);
  EXPECT_EQ(chain.check_books(), "");
}

TEST_F(RegOrders, keep_the_money_of_an_organisation_whole) {
  const ShortId contract = chain.signed_contract(sale, "provider", "buyer", {kHalf, kHalf});
  (void)chain.settle_whole("provider", "buyer", contract, 1, kHalf);
  EXPECT_EQ(chain.available("vendor-b"), kHalf / 2);
  EXPECT_EQ(freeze([&](proto::RegFreeze& order) { order.set_organisation(chain.oid("vendor-b")); }), "E_OK");
  EXPECT_EQ(outcome_of(chain.payout_spec("vendor-b", 1)), "E_FROZEN");
  (void)chain.settle_whole("provider", "buyer", contract, 2, kHalf);
  EXPECT_EQ(chain.available("vendor-b"), kHalf / 2);
  EXPECT_EQ(chain.balance(AccountKind::kSuspense, "vendor-b"), kHalf / 2);
  EXPECT_EQ(chain.available("provider"), kHalf) << "the others are paid";
  EXPECT_EQ(chain.check_books(), "");
  EXPECT_EQ(lift(newest), "E_OK");
  EXPECT_EQ(chain.available("vendor-b"), kHalf);
  EXPECT_EQ(chain.balance(AccountKind::kSuspense, "vendor-b"), 0);
  EXPECT_EQ(chain.check_books(), "");
}

// What is owed is paid out of what there was before the order, too.
TEST_F(RegOrders, leave_no_debt_beside_money_when_they_are_lifted) {
  const ShortId contract = chain.signed_contract(sale, "provider", "buyer", {kPrice});
  const ShortId event = chain.settle_whole("provider", "buyer", contract, 1, kPrice);
  EXPECT_EQ(freeze([&](proto::RegFreeze& order) { order.set_organisation(chain.oid("vendor-b")); }), "E_OK");
  chain.must(chain.exchange_refund_spec("provider", event, kPrice));
  EXPECT_EQ(chain.available("vendor-b"), kHalf);
  EXPECT_EQ(chain.balance(AccountKind::kOwed, "vendor-b"), kHalf);
  EXPECT_EQ(lift(newest), "E_OK");
  EXPECT_EQ(chain.available("vendor-b"), 0);
  EXPECT_EQ(chain.balance(AccountKind::kOwed, "vendor-b"), 0);
  EXPECT_EQ(chain.available("buyer"), 5 * kPrice);
  EXPECT_EQ(chain.check_books(), "");
}

TEST_F(RegOrders, stop_one_account_or_all_titles_to_some_data) {
  const auto account = [&](const std::string& exchange) {
    return freeze([&](proto::RegFreeze& order) {
      order.mutable_account()->set_oid(chain.oid("buyer"));
      order.mutable_account()->set_exchange(chain.oid(exchange));
      order.mutable_account()->set_currency("CNY");
    });
  };
  EXPECT_EQ(account("exchange-2"), "E_OK");
  EXPECT_EQ(outcome_of(chain.payout_spec("buyer", 1)), "E_OK");
  EXPECT_EQ(account("exchange"), "E_OK");
  EXPECT_EQ(outcome_of(chain.payout_spec("buyer", 1)), "E_FROZEN");

  const ShortId asset = certified(chain, "provider", asset_body("a"));
  const std::string data = chain.read<proto::TitleState>(title_key(asset))->data();
  EXPECT_EQ(freeze([&](proto::RegFreeze& order) { order.set_data(std::string(32, 'x')); }), "E_NOT_FOUND");
  EXPECT_EQ(freeze([&](proto::RegFreeze& order) { order.set_data(data); }), "E_OK");
  EXPECT_EQ(
      outcome_of(spec("provider.cdo", kRights, transfer_body(chain, asset, "provider", {{"vendor-b", 1}}, 1),
                      {"vendor-b.cdo", "registrar"})),
      "E_FROZEN");
}

TEST(FrozenAccount, leaves_the_owners_other_currencies_available) {
  BankChain chain;
  require_ok(chain.appoint("", "bank", "USD"));
  proto::RegOrder body;
  proto::RegFreeze& order = *body.mutable_freeze();
  order.set_reason("an inquiry");
  *order.mutable_document() = data_digest("order");
  order.mutable_account()->set_oid(chain.oid("buyer"));
  order.mutable_account()->set_exchange(chain.oid("exchange"));
  order.mutable_account()->set_currency("USD");
  for (const char* currency : {"USD", "CNY"}) {
    chain.use("bank", currency);
    chain.fund("buyer", 100);
  }
  chain.must(spec("regulator", kRegOrderType, body));
  EXPECT_EQ(chain.submit_name(chain.payout_spec("buyer", 100)), "E_OK");
  chain.use("bank", "USD");
  EXPECT_EQ(chain.submit_name(chain.payout_spec("buyer", 100)), "E_FROZEN");
}

}  // namespace
}  // namespace circula::ledger
