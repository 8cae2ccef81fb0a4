// I29: between a regulator's order and its end nothing of its target moves.
#include <gtest/gtest.h>

#include <memory>

#include "ledger/assets/reg_order.h"
#include "ledger/assets/title.pb.h"
#include "ledger/money/account.h"
#include "tests/ledger/audit/planted_chain.h"

namespace circula::ledger::testing {
namespace {

constexpr std::uint16_t kRegOrderRecord = 33;
constexpr std::int64_t kPriceMinor = 1'000;

class PlantedUnderFreeze : public ::testing::Test {
 protected:
  template <class Fill>
  ShortId freeze(const Fill& fill) {
    proto::RegOrder body;
    body.mutable_freeze()->set_reason("an inquiry");
    *body.mutable_freeze()->mutable_document() = data_digest("order");
    fill(*body.mutable_freeze());
    return chain_.made_by(spec("regulator", kRegOrderRecord, body));
  }
  void lift(const ShortId& order) {
    proto::RegOrder body;
    body.mutable_unfreeze()->set_reg_order(id_text(order));
    body.mutable_unfreeze()->set_reason("it is over");
    chain_.must(spec("regulator", kRegOrderRecord, body));
  }
  ShortId freeze_asset(bool with_products) {
    return freeze([&](proto::RegFreeze& order) {
      order.set_subject(asset_);
      order.set_with_products(with_products);
    });
  }

  // An effect that changes nothing else.
  template <class Fields>
  void plant(const SubjectKey& key, std::uint16_t type, const google::protobuf::Message& effect) {
    const std::shared_ptr<google::protobuf::Message> kept(effect.New());
    kept->CopyFrom(effect);
    chain_.plant([=](Execution& execution) {
      execution.change(key, type, *kept, execution.read<Fields>(key).value_or(Fields()));
    });
  }
  void plant_order() {
    proto::OrderPlaced placed;
    placed.mutable_place()->set_listing(id_text(sale_.listing));
    plant<proto::OrderState>(order_key(ShortId{}), 1601, placed);
  }
  void plant_transfer() {
    chain_.plant(
        [this](Execution& execution) {
          write_planted_transfer(execution, short_id(asset_), chain_.oid("provider"), chain_.oid("vendor-b"),
                                 1);
        },
        {"provider.cdo", "registrar.cdo"});
  }

  PlantedChain chain_;
  OnSale sale_ = chain_.put_on_sale("provider", "roads", kPriceMinor, all_to(chain_.oid("provider")));
  std::string asset_ = chain_.read<proto::ProductVersionState>(product_key(sale_.product, 1))->ancestors(0);
  static constexpr const char* kStopped = "I29 * changed while frozen by *";
};

TEST_F(PlantedUnderFreeze, is_good_when_the_order_says_nothing_of_products_or_is_lifted) {
  chain_.fund("buyer", kPriceMinor);
  (void)freeze_asset(false);
  const ShortId order = freeze_asset(true);
  const ShortId money =
      freeze([&](proto::RegFreeze& frozen) { frozen.set_organisation(chain_.oid("provider")); });
  lift(order);
  const ShortId contract = chain_.signed_contract(sale_, "provider", "buyer", {kPriceMinor});
  (void)chain_.settle_whole("provider", "buyer", contract, 1, kPriceMinor);
  lift(money);
  EXPECT_EQ(chain_.available("provider"), kPriceMinor);
  EXPECT_EQ(chain_.findings(), "");
}

TEST_F(PlantedUnderFreeze, is_found_when_a_right_moves) {
  const ShortId order = freeze_asset(false);
  plant_transfer();
  EXPECT_EQ(chain_.findings(), kStopped);
  lift(order);
  plant_transfer();
  EXPECT_EQ(chain_.findings(), kStopped) << "no second one";
}

TEST_F(PlantedUnderFreeze, is_found_when_all_titles_to_the_data_are_stopped) {
  const std::string data = chain_.read<proto::TitleState>(title_key(short_id(asset_)))->data();
  (void)freeze([&](proto::RegFreeze& order) { order.set_data(data); });
  plant_transfer();
  EXPECT_EQ(chain_.findings(), kStopped);
}

TEST_F(PlantedUnderFreeze, is_found_when_what_is_made_of_it_is_ordered) {
  (void)freeze_asset(false);
  plant_order();
  ASSERT_EQ(chain_.findings(), "");
  (void)freeze_asset(true);
  proto::OrderAccepted accepted;
  plant<proto::OrderState>(order_key(ShortId{}), 1602, accepted);
  EXPECT_EQ(chain_.findings(), kStopped);
}

TEST_F(PlantedUnderFreeze, is_found_when_it_is_listed_again) {
  (void)freeze([&](proto::RegFreeze& order) { order.set_subject(id_text(sale_.product)); });
  proto::ListingStatusChanged status;
  status.set_status(proto::LISTING_STATUS_SUSPENDED);
  plant<proto::ListingState>(listing_key(sale_.listing), 1503, status);
  ASSERT_EQ(chain_.findings(), "") << "whoever stops selling does no harm";
  status.set_status(proto::LISTING_STATUS_LISTED);
  plant<proto::ListingState>(listing_key(sale_.listing), 1503, status);
  EXPECT_EQ(chain_.findings(), kStopped);
}

TEST_F(PlantedUnderFreeze, is_found_when_a_certificate_is_issued) {
  const ShortId asset = registered(chain_, "provider", asset_body("rails"));
  chain_.must(chain_.notice_spec(asset));
  (void)freeze([&](proto::RegFreeze& order) { order.set_subject(id_text(asset)); });
  chain_.plant(
      [&](Execution& execution) { write_planted_certificate(execution, asset, chain_.oid("registrar")); });
  EXPECT_NE(chain_.findings().find(kStopped), std::string::npos);
}

TEST_F(PlantedUnderFreeze, is_found_when_a_deal_off_the_exchange_is_reported) {
  (void)freeze_asset(true);
  proto::ContractReported reported;
  reported.mutable_report()->set_product(id_text(sale_.product));
  plant<proto::ContractState>(contract_key(ShortId{}), 1701, reported);
  EXPECT_EQ(chain_.findings(), kStopped);
}

TEST_F(PlantedUnderFreeze, is_found_when_a_deal_goes_on) {
  const ShortId contract = chain_.signed_contract(sale_, "provider", "buyer", {kPriceMinor});
  (void)freeze_asset(true);
  proto::DeliveryAcknowledged acknowledged;
  plant<proto::ContractState>(contract_key(contract), 2004, acknowledged);
  ASSERT_EQ(chain_.findings(), "") << "it says what has come, and moves nothing";
  proto::DeliveryStarted started;
  started.set_n(1);
  plant<proto::ContractState>(contract_key(contract), 2001, started);
  EXPECT_EQ(chain_.findings(), kStopped);
}

TEST_F(PlantedUnderFreeze, is_found_when_money_leaves_an_account) {
  chain_.fund("buyer", 2 * kPriceMinor);
  const auto freeze_at = [&](const std::string& exchange) {
    (void)freeze([&](proto::RegFreeze& order) {
      order.mutable_account()->set_oid(chain_.oid("buyer"));
      order.mutable_account()->set_exchange(chain_.oid(exchange));
      order.mutable_account()->set_currency("CNY");
    });
  };
  const auto plant_payment = [&] {
    chain_.plant([this](Execution& execution) {
      const auto key = [&](const std::string& name) {
        return account_key(AccountKind::kAvailable, chain_.oid(name), {chain_.oid("exchange"), "CNY"});
      };
      const auto post = [&](const std::string& name, const std::string& other, std::int64_t amount_minor) {
        auto state = execution.read<proto::AccountState>(key(name)).value_or(proto::AccountState());
        state.set_balance_minor(state.balance_minor() + amount_minor);
        state.set_lines(state.lines() + 1);
        proto::Posted posted;
        posted.set_balance_minor(state.balance_minor());
        posted.add_lines()->set_amount_minor(amount_minor);
        posted.mutable_lines(0)->set_counter(key(other));
        execution.change(key(name), kEffectPosted, posted, state);
      };
      post("buyer", "provider", -kPriceMinor);
      post("provider", "buyer", kPriceMinor);
    });
  };
  freeze_at("exchange-2");
  plant_payment();
  ASSERT_EQ(chain_.findings(), "");
  freeze_at("exchange");
  plant_payment();
  EXPECT_EQ(chain_.findings(), "I29 * was debited while frozen by *");
}

}  // namespace
}  // namespace circula::ledger::testing
