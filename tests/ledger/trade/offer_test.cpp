// Standing offers and purchases, and planted violations of I49.
#include <gmock/gmock.h>

#include <random>

#include "ledger/trade/buy.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/trade/hold.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/offer_records.h"
#include "tests/ledger/trade_records.h"
#include "tests/ledger/usage_records.h"

namespace circula::ledger::testing {
namespace {

RevenueAgreement commission_and_two_parts(const TestChain& chain) {
  RevenueAgreement terms = all_to(chain.oid("provider"));
  terms.steps = {PercentStep{chain.oid("exchange"), 20'000, ShareBase::kGross, 0, {}, {}},
                 SplitStep{{part(chain.oid("provider"), 700'000), part(chain.oid("vendor-b"), 300'000)}}};
  return terms;
}

// A listing at 100.00, and a buyer with 1,000.00.
class Offers : public ::testing::Test {
 protected:
  static constexpr std::int64_t kPrice = 10'000, kFunds = 100'000;

  explicit Offers(const RuleBook& book = rule_book())
      : chain({.rules = TestChain::rules_from(5), .book = &book}) {
    chain.sell_by(proto::PRODUCT_UNIT_MONTH);
    sale = chain.put_on_sale("provider", "roads", kPrice, commission_and_two_parts(chain));
    chain.fund("buyer", kFunds);
  }
  void TearDown() override {
    EXPECT_EQ(findings_in(chain), "");
    EXPECT_EQ(chain.check_books(), "");
  }

  std::string submit(const RecordSpec& record) { return chain.submit_name(record); }
  std::string offer() { return submit(offer_spec(sale.listing, terms)); }
  RecordSpec buying(std::uint32_t quantity = 1) { return buy_spec(buy_body(chain, sale.listing, quantity)); }
  ShortId bought(std::uint32_t quantity = 1) { return chain.made_by(buying(quantity)); }
  // Also requires that the refusal has left nothing behind.
  std::string refusal_of(const RecordSpec& record) {
    const std::int64_t before = chain.available("buyer");
    Error outcome;
    const ShortId id = ShortId::from(chain.submit_for_id(record, &outcome).view().first(ShortId::kSize));
    for (const SubjectKey& key : {order_key(id), contract_key(id), licence_key(id), hold_key(id, 1)})
      EXPECT_FALSE(chain.ledger().subject(key).value().has_value()) << key;
    EXPECT_EQ(chain.available("buyer"), before);
    return std::string(name(outcome.code));
  }
  void give(const std::string& to, std::uint32_t ppm) {
    chain.must(with_registrar(
        chain, chain.by_cdos(kRights, transfer_body(chain, sale.product, "provider", {{to, ppm}}, ppm),
                             {"provider", to})));
  }
  void set_policy(const std::string& by, const std::string& rule) {
    chain.must(policy_spec(by, {rule}));
    chain.advance_ms(10 * kDayMs);
  }
  void list_described_product() {
    sale.product = chain.made_by(spec("provider.cdo", kProduct, product_body(description("Only words", {}))));
    chain.certify(sale.product, "provider");
    sale.agreement =
        chain.made_by(chain.agreement_spec("provider", sale.product, all_to(chain.oid("provider"))));
    sale.listing = chain.made_by(chain.listing_spec("provider", sale, kPrice));
  }
  void subscribe() {
    terms.set_period_months(1);
    terms.set_snapshot_months(2);
    terms.set_quantity_min(2);
    terms.set_quantity_max(6);
  }

  DecidedChain chain;
  OnSale sale;
  proto::OfferTerms terms = offer_terms(chain);
};

TEST_F(Offers, one_record_creates_the_whole_deal_and_the_seller_settles_it_at_once) {
  ASSERT_EQ(offer(), "E_OK");
  const ShortId id = bought(2);
  const auto order = chain.read<proto::OrderState>(order_key(id)).value();
  EXPECT_EQ(order.status(), proto::ORDER_STATUS_CONTRACTED);
  EXPECT_EQ(order.contract(), id_text(id));
  EXPECT_EQ(chain.read<proto::ContractState>(contract_key(id))->status(), proto::CONTRACT_STATUS_FUNDED);
  EXPECT_EQ(chain.available("buyer"), kFunds - 2 * kPrice);
  EXPECT_EQ(tasks_text(chain, contract_key(id)), "deliver provider");

  chain.deliver("provider", id, 1);
  EXPECT_EQ(submit(chain.exchange_settle_spec("provider", id, 1, 2 * kPrice)), "E_NOT_ACCEPTED");
  chain.must(chain.accept_spec("buyer", id, 1));
  EXPECT_EQ(tasks_text(chain, contract_key(id)), "settle provider");
  EXPECT_EQ(submit(chain.exchange_settle_spec("provider", id, 1, 1)), "E_POLICY")
      << "less needs the exchange";
  EXPECT_EQ(submit(chain.exchange_settle_spec("provider", id, 1, 2 * kPrice)), "E_OK");
  EXPECT_EQ(chain.available("exchange"), 400);
  EXPECT_EQ(chain.available("provider"), 13'720);
  EXPECT_EQ(chain.available("vendor-b"), 5'880);
}

TEST_F(Offers, the_exchange_gets_the_task_to_settle_after_10_days) {
  ASSERT_EQ(offer(), "E_OK");
  const ShortId id = bought();
  chain.deliver("provider", id, 1);
  chain.must(chain.accept_spec("buyer", id, 1));
  chain.advance_ms(10 * kDayMs - 1'000);
  EXPECT_EQ(tasks_text(chain, contract_key(id)), "settle provider");
  const Task task = tasks_on(chain, contract_key(id)).at(0);
  EXPECT_EQ(task.due_ms, chain.time_ms() + 1'000);
  EXPECT_EQ(task.otherwise, "exchange_settles");
  chain.advance_ms(1'000);
  EXPECT_EQ(tasks_text(chain, contract_key(id)), "settle provider exchange");
}

TEST_F(Offers, a_negotiated_contract_still_waits_for_the_exchange) {
  const ShortId id = chain.signed_contract(sale, "provider", "buyer", {kPrice});
  chain.must(chain.hold_spec("buyer", id, 1, kPrice));
  EXPECT_EQ(submit(chain.terminate_spec({"buyer"}, id)), "E_POLICY");
  chain.deliver("provider", id, 1);
  chain.must(chain.accept_spec("buyer", id, 1));
  EXPECT_EQ(submit(chain.exchange_settle_spec("provider", id, 1, kPrice)), "E_POLICY");
}

TEST_F(Offers, require_a_majority_the_seller_and_the_exchange) {
  EXPECT_EQ(refusal_of(buying()), "E_STATE");
  EXPECT_EQ(submit(offer_spec(sale.listing, terms, {})), "E_POLICY");
  give("vendor-b", 500'000);
  EXPECT_EQ(offer(), "E_NO_RIGHT");
  terms.set_seller(chain.oid("merchant"));
  EXPECT_EQ(submit(offer_spec(sale.listing, terms, {"exchange", "vendor-b", "merchant"})), "E_NO_RIGHT");
  terms.set_seller(chain.oid("vendor-b"));
  ASSERT_EQ(submit(offer_spec(sale.listing, terms, {"exchange", "vendor-b"})), "E_OK");
  EXPECT_EQ(chain.read<proto::ContractState>(contract_key(bought()))->seller(), chain.oid("vendor-b"));
  EXPECT_EQ(submit(offer_withdrawal("provider", sale.listing)), "E_NO_RIGHT");
  EXPECT_EQ(submit(offer_withdrawal("vendor-b", sale.listing)), "E_OK");
}

TEST_F(Offers, refuse_terms_that_no_contract_could_have) {
  const auto offer_with = [&](const std::string& text) {
    proto::OfferTerms changed = terms;
    EXPECT_TRUE(google::protobuf::TextFormat::MergeFromString(text, &changed));
    return submit(offer_spec(sale.listing, changed));
  };
  EXPECT_EQ(offer_with("acts: LICENCE_ACT_SUBLICENSE"), "E_NO_SUBLICENCE");
  EXPECT_EQ(offer_with("acts: LICENCE_ACT_VIEW"), "E_FORMAT");
  EXPECT_EQ(offer_with("territory: 'x'"), "E_FORMAT");
  EXPECT_EQ(offer_with("acceptance_days: 91"), "E_TERMS");
  EXPECT_EQ(offer_with("cure_days: 91"), "E_TERMS");
  EXPECT_EQ(offer_with("licence_days: 10"), "E_TERMS");
  EXPECT_EQ(offer_with("licence_days: 4294967295"), "E_TERMS");
  EXPECT_EQ(offer_with("delivery_days: 4294967295"), "E_TERMS");
  EXPECT_EQ(offer_with("quantity_min: 4"), "E_TERMS");
  EXPECT_EQ(offer_with("forum: '" + chain.oid("bank") + "'"), "E_ROLE");
  EXPECT_EQ(offer_with("snapshot_months: 1"), "E_TERMS");
  EXPECT_EQ(offer_with("period_months: 2 snapshot_months: 1"), "E_TERMS");
  EXPECT_EQ(offer_with("period_months: 1 snapshot_months: 2"), "E_TERMS");
  EXPECT_EQ(offer_with("period_months: 1 snapshot_months: 1 quantity_max: 13"), "E_TERMS");
  EXPECT_EQ(offer_with("period_months: 1 snapshot_months: 1 quantity_max: 33 licence_days: 2000"), "E_LIMIT");
  EXPECT_EQ(offer_with("period_months: 1 snapshot_months: 1 quantity_max: 32 licence_days: 972"), "E_OK");
  chain.fund("buyer", 32 * kPrice);
  EXPECT_EQ(submit(buying(32)), "E_OK");
}

TEST_F(Offers, never_cover_personal_data) {
  const OnSale personal = consented_sale(chain);
  EXPECT_EQ(submit(offer_spec(personal.listing, terms)), "E_TERMS");
}

TEST_F(Offers, a_purchase_binds_the_price_and_the_terms_that_its_buyer_saw) {
  ASSERT_EQ(offer(), "E_OK");
  const RecordSpec first = buying();
  terms.set_licence_days(11);
  ASSERT_EQ(offer(), "E_OK");
  EXPECT_EQ(refusal_of(first), "E_PRICE_CHANGED");
  const RecordSpec second = buying();
  proto::Listing price;
  price.mutable_price()->set_listing(id_text(sale.listing));
  price.mutable_price()->set_price_minor(kPrice + 1);
  chain.must(spec("provider", kListing, price, {"exchange"}));
  EXPECT_EQ(refusal_of(second), "E_PRICE_CHANGED");
  const RecordSpec third = buying();
  EXPECT_EQ(submit(offer_withdrawal("buyer", sale.listing)), "E_NO_RIGHT");
  EXPECT_EQ(submit(offer_withdrawal("exchange", sale.listing)), "E_OK");
  EXPECT_EQ(submit(offer_withdrawal("provider", sale.listing)), "E_STATE");
  EXPECT_EQ(refusal_of(third), "E_STATE");
}

TEST_F(Offers, a_kept_draft_cannot_undo_a_withdrawal) {
  RecordSpec kept = chain.reviewed({offer_spec(sale.listing, terms)}).at(0);
  kept.binds_state = false;
  ASSERT_EQ(offer(), "E_OK");
  chain.must(offer_withdrawal("provider", sale.listing));
  EXPECT_EQ(submit(kept), "E_CONFLICT");
  EXPECT_EQ(offer(), "E_OK");
  EXPECT_EQ(chain.read<proto::OfferState>(offer_key(sale.listing))->version(), 2U);
}

TEST_F(Offers, a_buyer_cannot_choose_its_own_terms) {
  ASSERT_EQ(offer(), "E_OK");
  const auto buy_with = [&](const std::string& text) {
    proto::ContractBuy buy = buy_body(chain, sale.listing);
    EXPECT_TRUE(google::protobuf::TextFormat::MergeFromString(text, &buy));
    return refusal_of(buy_spec(buy));
  };
  EXPECT_EQ(buy_with("total_minor: 9999"), "E_AMOUNT");
  EXPECT_EQ(buy_with("total_minor: -10000"), "E_AMOUNT");
  EXPECT_EQ(buy_with("quantity: 2"), "E_AMOUNT");
  EXPECT_EQ(buy_with("quantity: 4 total_minor: 40000"), "E_TERMS");
  EXPECT_EQ(buy_with("purpose: 'resale'"), "E_PURPOSE");
  EXPECT_EQ(buy_with("first_month: '2023-04'"), "E_FORMAT");
  EXPECT_EQ(refusal_of(buying(0)), "E_TERMS");
}

TEST_F(Offers, a_buyer_signs_with_an_executive_and_a_finance_key_of_its_own) {
  give("buyer", 100'000);
  ASSERT_EQ(submit(offer_spec(sale.listing, terms, {"exchange", "buyer"})), "E_OK");
  RecordSpec alone = buying();
  alone.signers.clear();
  EXPECT_EQ(refusal_of(alone), "E_POLICY");
  alone.author = "buyer.finance";
  EXPECT_EQ(refusal_of(alone), "E_POLICY") << "its signature on the offer is not one on the purchase";
  const ShortId mandate = chain.made_by(mandate_spec(chain, mandate_terms(chain, "buyer")));
  EXPECT_EQ(refusal_of(as_agent(chain, mandate, buying(), {"buyer.finance"})), "E_DELEGATION");
  for (const char* side : {"provider", "exchange"})
    EXPECT_EQ(refusal_of(buy_spec(buy_body(chain, sale.listing), side)), "E_BUYER") << side;
}

TEST_F(Offers, too_little_money_buys_nothing_and_names_the_whole_amount) {
  subscribe();
  ASSERT_EQ(offer(), "E_OK");
  (void)bought(6);
  EXPECT_EQ(refusal_of(buying(5)), "E_FUNDS");
  EXPECT_THAT(chain.submit(buying(5)).detail.text(), ::testing::HasSubstr("500.00"));
}

TEST_F(Offers, lapse_when_their_signers_lose_the_majority) {
  ASSERT_EQ(offer(), "E_OK");
  give("vendor-b", 499'999);
  EXPECT_EQ(submit(buying()), "E_OK");
  // The product is priced by the call, without a tariff.
  EXPECT_EQ(tasks_text(chain, offer_key(sale.listing)), "replace_offer provider");
  give("merchant", 1);
  EXPECT_EQ(refusal_of(buying()), "E_NO_RIGHT");
  EXPECT_EQ(tasks_text(chain, offer_key(sale.listing)), "renew_offer provider; replace_offer provider");
  EXPECT_EQ(submit(offer_spec(sale.listing, terms, {"exchange", "merchant"})), "E_OK");
  EXPECT_EQ(submit(buying()), "E_OK");
}

TEST_F(Offers, the_buyers_policies_for_all_three_record_types_apply) {
  ASSERT_EQ(offer(), "E_OK");
  for (const int type : {kRecordOrder, kRecordContract, kRecordHold}) {
    set_policy("buyer", fmt::format("record_type: {} min_amount_minor: 20000 finance_keys: 2", type));
    EXPECT_EQ(submit(buying(1)), "E_OK") << type;
    EXPECT_EQ(refusal_of(buying(2)), "E_POLICY") << type;
    EXPECT_EQ(submit(also_signed_by(buying(2), {"buyer.finance-2"})), "E_OK") << type;
  }
}

TEST_F(Offers, do_not_bypass_the_policies_of_their_signers) {
  ASSERT_EQ(offer(), "E_OK");
  set_policy("exchange", "record_type: 17 min_amount_minor: 30000 officer_keys: 1");
  EXPECT_EQ(submit(buying(2)), "E_OK");
  EXPECT_EQ(refusal_of(buying(3)), "E_POLICY");
  set_policy("provider", "record_type: 16 min_amount_minor: 20000 finance_keys: 1");
  EXPECT_EQ(submit(buying(1)), "E_OK");
  EXPECT_EQ(refusal_of(buying(2)), "E_POLICY");
}

// Each obstacle stops the manual records at some step, and the purchase with the same code.
class ObstructedOffers : public Offers, public ::testing::WithParamInterface<std::string> {
 protected:
  void obstruct(const std::string& obstacle) {
    const std::string target = obstacle.substr(obstacle.find('_') + 1);
    if (obstacle.starts_with("suspended_")) {
      chain.must(spec("regulator", kOrg, suspension(chain.oid(target))));
    } else if (obstacle.starts_with("frozen_")) {
      chain.must(plain_freeze_spec(target == "product" ? id_text(sale.product) : chain.oid(target)));
    } else if (obstacle.starts_with("stopped_")) {
      proto::Proposal proposal;
      proposal.mutable_stop()->set_type(static_cast<std::uint32_t>(std::stoul(target)));
      proposal.mutable_stop()->set_until_ms(chain.time_ms() + kDayMs);
      require_ok(chain.propose(proposal, {"regulator"}));
    } else if (obstacle == "recalled") {
      chain.must(recall_spec(sale.product));
    } else if (obstacle == "revoked") {
      chain.must(spec("registrar", kCertify, revoke_body(sale.product)));
    } else if (obstacle == "delisted") {
      proto::Listing body;
      body.mutable_delist()->set_listing(id_text(sale.listing));
      chain.must(spec("provider", kListing, body));
    } else {
      chain.pay_out("buyer", kFunds - kPrice + 1);
    }
  }

  std::string first_manual_refusal() {
    Error outcome = error(Code::E_OK, "", "");
    const auto step = [&](const RecordSpec& record) {
      const Digest id = outcome.code == Code::E_OK ? chain.submit_for_id(record, &outcome) : Digest();
      return ShortId::from(id.view().first(ShortId::kSize));
    };
    const ShortId order = step(chain.order_spec("buyer", sale.listing, kPrice, 1, 1, kDay));
    step(chain.order_accept_spec("provider", order));
    const ShortId contract = step(chain.sign_spec(chain.sign_body(order, {kPrice}), "provider", "buyer"));
    step(chain.hold_spec("buyer", contract, 1, kPrice));
    return std::string(name(outcome.code));
  }
};
INSTANTIATE_TEST_SUITE_P(By, ObstructedOffers,
                         ::testing::Values("suspended_buyer", "suspended_provider", "suspended_exchange",
                                           "frozen_product", "frozen_buyer", "stopped_16", "stopped_17",
                                           "stopped_19", "recalled", "revoked", "delisted", "unfunded"),
                         [](const auto& test) { return test.param; });

TEST_P(ObstructedOffers, refuse_a_purchase_as_they_refuse_the_manual_records) {
  ASSERT_EQ(offer(), "E_OK");
  obstruct(GetParam());
  const std::string refusal = refusal_of(buying());
  EXPECT_NE(refusal, "E_OK");
  EXPECT_EQ(refusal, first_manual_refusal());
}

TEST_F(Offers, a_subscription_costs_its_snapshot_and_either_side_ends_the_rest) {
  subscribe();
  ASSERT_EQ(offer(), "E_OK");
  const ShortId id = bought(5), shortest = bought(2);
  std::vector<std::int64_t> amounts;
  for (std::uint32_t n = 1; n <= 4; ++n) amounts.push_back(chain.milestone(id, n).amount_minor());
  EXPECT_THAT(amounts, ::testing::ElementsAre(2 * kPrice, kPrice, kPrice, kPrice));
  EXPECT_EQ(chain.read<proto::LicenceState>(licence_key(id))->terms().to_s(),
            chain.read<proto::LicenceState>(licence_key(shortest))->terms().to_s())
      << "so ordering more and leaving gains no longer licence";

  chain.must(chain.start_spec("provider", id, 1));
  EXPECT_EQ(submit(chain.terminate_spec({"merchant"}, id)), "E_ROLE");
  EXPECT_EQ(submit(chain.terminate_spec({"buyer"}, id)), "E_OK");
  EXPECT_EQ(chain.milestone(id, 1).status(), proto::CONTRACT_STATUS_DELIVERING);
  EXPECT_EQ(submit(chain.terminate_spec({"buyer"}, id)), "E_POLICY") << "what has started needs the seller";
  EXPECT_EQ(chain.available("buyer"), kFunds - 4 * kPrice);

  EXPECT_EQ(submit(chain.terminate_spec({"provider"}, shortest)), "E_OK");
  EXPECT_EQ(chain.available("buyer"), kFunds - 2 * kPrice);
}

TEST_F(Offers, a_seller_cannot_start_or_complete_a_period_early) {
  subscribe();
  ASSERT_EQ(offer(), "E_OK");
  const ShortId id = bought(5);
  EXPECT_EQ(submit(chain.start_spec("provider", id, 2)), "E_STATE");
  chain.deliver("provider", id, 1);
  chain.must(chain.start_spec("provider", id, 2));
  const auto end_ms = ledger_ms(chain.milestone(id, 2).due_s() - terms.cure_days() * kSecondsPerDay);
  const RecordSpec complete = chain.complete_spec("provider", id, 2),
                   next = chain.start_spec("provider", id, 3);
  chain.advance_ms(end_ms - chain.time_ms() - 60'000);
  for (const RecordSpec& early : {complete, next}) EXPECT_EQ(submit(early), "E_TOO_SOON");
  chain.advance_ms(60'000);
  for (const RecordSpec& in_time : {complete, next}) EXPECT_EQ(submit(in_time), "E_OK");
  EXPECT_EQ(submit(chain.start_spec("provider", id, 4)), "E_TOO_SOON");
}

TEST_F(Offers, a_buyer_cannot_keep_a_price_without_its_money) {
  ASSERT_EQ(offer(), "E_OK");
  const ShortId id = bought();
  EXPECT_EQ(submit(chain.release_spec("buyer", id, 1)), "E_STATE");
  chain.advance_ms(30 * kDayMs);
  chain.execute({});
  ASSERT_EQ(chain.available("buyer"), kFunds) << "the hold has expired";
  EXPECT_EQ(submit(chain.hold_spec("buyer", id, 1, kPrice)), "E_STATE");
  EXPECT_THAT(tasks_text(chain, contract_key(id)), ::testing::StartsWith("end "));
}

TEST_F(Offers, a_purchase_cannot_gain_a_milestone_that_nobody_could_fund) {
  ASSERT_EQ(offer(), "E_OK");
  const ShortId id = bought();
  proto::Contract body;
  body.mutable_amend()->set_contract(id_text(id));
  body.mutable_amend()->set_total_minor(2 * kPrice);
  for (std::uint32_t n = 1; n <= 2; ++n) {
    proto::Milestone& milestone = *body.mutable_amend()->add_milestones();
    milestone.set_n(n);
    milestone.set_amount_minor(kPrice);
    milestone.set_trigger(proto::MILESTONE_TRIGGER_DELIVERY);
    milestone.set_due_s(chain.milestone(id, 1).due_s());
  }
  EXPECT_EQ(submit(spec("provider", kContract, body, {"buyer", "exchange"})), "E_STATE");
}

TEST_F(Offers, a_kept_draft_cannot_restore_an_older_price) {
  const auto priced = [&](std::int64_t price_minor) {
    proto::Listing body;
    body.mutable_price()->set_listing(id_text(sale.listing));
    body.mutable_price()->set_price_minor(price_minor);
    return chain.reviewed({spec("provider", kListing, body, {"exchange"})}).at(0);
  };
  const RecordSpec before_offer = priced(1),
                   offer_at_first_price = chain.reviewed({offer_spec(sale.listing, terms)}).at(0);
  chain.must(priced(2));
  EXPECT_EQ(submit(offer_at_first_price), "E_CONFLICT");
  ASSERT_EQ(offer(), "E_OK");
  const RecordSpec under_offer = priced(3);
  chain.must(priced(kPrice));
  for (const RecordSpec& kept : {before_offer, under_offer}) EXPECT_EQ(submit(kept), "E_CONFLICT");
}

TEST_F(Offers, a_free_product_needs_no_money) {
  const OnSale gift = chain.put_on_sale("provider", "ports", 0, all_to(chain.oid("provider")));
  chain.must(offer_spec(gift.listing, terms));
  RecordSpec record = buy_spec(buy_body(chain, gift.listing), "merchant");
  record.signers.clear();
  const ShortId id = chain.made_by(record);
  chain.deliver("provider", id, 1);
  chain.must(chain.accept_spec("merchant", id, 1));
  EXPECT_EQ(chain.milestone(id, 1).status(), proto::CONTRACT_STATUS_CLOSED);
}

class MeteredOffers : public Offers {
 protected:
  MeteredOffers() {
    sale = metered_sale(chain, commission_and_two_parts(chain));
    terms.set_modes(0, proto::DELIVERY_MODE_API);
  }
  RecordSpec months(int ahead, std::uint32_t count, std::int64_t total_minor = 1'001) {
    Seconds first = chain.now_s();
    for (; ahead > 0; --ahead) first = month_around(first).to;
    proto::ContractBuy buy = buy_body(chain, sale.listing, count);
    buy.set_first_month(month_key(first));
    buy.set_total_minor(total_minor);
    return buy_spec(buy);
  }
};

TEST_F(MeteredOffers, share_the_budget_among_the_months) {
  terms.set_modes(0, proto::DELIVERY_MODE_FILE);
  EXPECT_EQ(offer(), "E_TERMS");
  terms.set_modes(0, proto::DELIVERY_MODE_API);
  ASSERT_EQ(offer(), "E_OK");
  EXPECT_EQ(refusal_of(months(0, 3, 2)), "E_AMOUNT");
  EXPECT_EQ(refusal_of(months(2, 1)), "E_TERMS");
  const ShortId id = chain.made_by(months(0, 2));
  EXPECT_EQ(chain.milestone(id, 1).amount_minor(), 501);
  EXPECT_EQ(chain.milestone(id, 2).amount_minor(), 500);
  EXPECT_EQ(submit(count_spec("provider", id, 1, 0)), "E_OK");
}

TEST_F(MeteredOffers, give_a_buyer_each_months_free_tier_once) {
  ASSERT_EQ(offer(), "E_OK");
  chain.must(months(0, 1));
  EXPECT_EQ(refusal_of(months(0, 1)), "E_DUPLICATE");
  const ShortId renewal = chain.made_by(months(1, 2));
  EXPECT_EQ(refusal_of(months(1, 1)), "E_DUPLICATE");
  chain.must(chain.terminate_spec({"buyer"}, renewal));
  EXPECT_EQ(refusal_of(months(0, 1)), "E_DUPLICATE");
  EXPECT_EQ(submit(months(1, 1)), "E_OK");
}

// The schedule is computed here from the manual's words, and a second buyer signs it by hand.
TEST_F(MeteredOffers, equal_the_manual_records_for_random_terms) {
  std::mt19937 random(101);
  const auto up_to = [&](std::uint32_t most) { return static_cast<std::uint32_t>(random() % most + 1); };
  chain.fund("buyer", 100'000'000);
  for (int round = 0; round < 18; ++round) {
    SCOPED_TRACE(round);
    const bool is_metered = round % 3 == 0, is_subscription = round % 3 == 1;
    const std::int64_t price = is_metered ? 0 : up_to(99'999);
    const std::string title = "data " + std::to_string(round);
    sale.product = chain.made_by(chain.product_spec("provider", chain.product("provider", title), title));
    chain.certify(sale.product, "provider");
    sale.agreement =
        chain.made_by(chain.agreement_spec("provider", sale.product, commission_and_two_parts(chain)));
    const RecordSpec listing = chain.listing_spec("provider", sale, price);
    sale.listing = chain.made_by(is_metered ? with_tariff(listing, weather_tariff()) : listing);
    terms.set_modes(0, is_metered ? proto::DELIVERY_MODE_API : proto::DELIVERY_MODE_FILE);
    terms.set_period_months(is_subscription ? up_to(3) : 0);
    terms.set_snapshot_months(is_subscription ? terms.period_months() + up_to(2) - 1 : 0);
    terms.set_quantity_min(std::max(1U, terms.snapshot_months()));
    terms.set_quantity_max(9);
    terms.set_licence_days(364 + up_to(400));
    terms.set_delivery_days(up_to(30));
    terms.set_retention_days(up_to(3) - 1);
    ASSERT_EQ(offer(), "E_OK");
    const std::uint32_t quantity = terms.quantity_min() + up_to(5) - 1;
    const std::int64_t total = is_metered ? 10 + up_to(99'999) : price * quantity;

    const Seconds tomorrow = start_of_day(day_of(chain.now_s()) + 1);
    std::vector<std::int64_t> amounts{is_subscription ? price * terms.snapshot_months() : total};
    std::vector<Seconds> due{tomorrow + terms.delivery_days() * kDay};
    for (std::uint32_t done = 0; is_subscription && terms.snapshot_months() + done < quantity;) {
      const std::uint32_t length = std::min(terms.period_months(), quantity - terms.snapshot_months() - done);
      Period month = month_around(tomorrow);
      const Seconds into_month = tomorrow - month.from;
      done += length;
      for (std::uint32_t step = 0; step < done; ++step) month = month_around(month.to);
      amounts.push_back(price * length);
      due.push_back(std::min(month.from + into_month, month.to - kDay) + terms.cure_days() * kDay);
    }
    if (is_metered) amounts.assign(quantity, total / quantity);
    for (std::int64_t rest = is_metered ? total % quantity : 0; rest > 0; --rest)
      ++amounts.at(static_cast<std::size_t>(rest - 1));

    const ShortId order = chain.made_by(chain.order_spec("buyer", sale.listing, is_metered ? total : price, 1,
                                                         is_metered ? 1 : quantity, kDay));
    chain.must(chain.order_accept_spec("provider", order));
    proto::Contract body = chain.sign_body(order, amounts);
    proto::ContractSign& sign = *body.mutable_sign();
    if (is_metered) make_monthly(sign, chain.now_s());
    for (int at = 0; !is_metered && at < sign.milestones_size(); ++at)
      sign.mutable_milestones(at)->set_due_s(due.at(static_cast<std::size_t>(at)));
    sign.mutable_licence()->set_to_s(tomorrow + terms.licence_days() * kDay);
    sign.mutable_licence()->set_retention_days(terms.retention_days());
    const ShortId manual = chain.made_by(chain.sign_spec(body, "provider", "buyer"));
    const Seconds expiry =
        std::ranges::max(sign.milestones(), {}, &proto::Milestone::due_s).due_s() + 12 * kDay;
    for (const proto::Milestone& milestone : sign.milestones()) {
      proto::Hold hold = parse_canonical<proto::Hold>(
                             chain.hold_spec("buyer", manual, milestone.n(), milestone.amount_minor()).body)
                             .value();
      hold.mutable_place()->set_expires_s(expiry);
      chain.must(spec("buyer.finance", kHold, hold));
    }
    const ShortId purchase = chain.made_by(is_metered ? months(0, quantity, total) : buying(quantity));

    const auto deal_text = [&](const ShortId& id) {
      auto contract = chain.read<proto::ContractState>(contract_key(id)).value();
      auto licence = chain.read<proto::LicenceState>(licence_key(id)).value();
      contract.clear_order();
      licence.clear_contract();
      std::string text = contract.DebugString() + licence.DebugString();
      for (std::uint32_t n = 1; n <= amounts.size(); ++n)
        text += chain.read<proto::HoldState>(hold_key(id, n))->DebugString();
      return text;
    };
    EXPECT_EQ(deal_text(purchase), deal_text(manual));
    if (is_metered) continue;
    const auto lines_of = [&](const ShortId& id) {
      chain.deliver("provider", id, 1);
      chain.must(chain.accept_spec("buyer", id, 1));
      const std::int64_t before = chain.available("exchange");
      const ShortId event = chain.made_by(chain.exchange_settle_spec("exchange", id, 1, amounts.front()));
      return std::pair(chain.available("exchange") - before,
                       chain.read<proto::EventState>(event_key(event))->gross_minor());
    };
    EXPECT_EQ(lines_of(purchase), lines_of(manual));
  }
}

TEST_F(Offers, a_described_product_is_ordered_but_neither_offered_nor_built_on) {
  list_described_product();
  EXPECT_EQ(offer(), "E_TERMS");
  const ShortId contract = chain.signed_contract(sale, "provider", "buyer", {kPrice});
  EXPECT_EQ(submit(chain.hold_spec("buyer", contract, 1, kPrice)), "E_OK");

  const auto make = [&](const proto::Product& body) { return submit(spec("provider.cdo", kProduct, body)); };
  const auto derive = [&](std::uint32_t version) {
    return make(
        product_body(description("Derived", {of_product(sale.product, version, proto::INPUT_BASIS_OWN)})));
  };
  EXPECT_EQ(derive(1), "E_INPUT_BASIS");
  auto personal = description("People", {});
  personal.set_personal_information(proto::PERSONAL_INFORMATION_PERSONAL);
  EXPECT_EQ(make(product_body(personal)), "E_NO_BASIS");

  EXPECT_EQ(make(version_body(sale.product, 2, description("Other words", {}))), "E_OK");
  const ShortId data = chain.DealChain::product("provider", "Data");
  EXPECT_EQ(make(version_body(sale.product, 3, description("With data", {of_asset(data)}))), "E_OK");
  EXPECT_EQ(make(version_body(sale.product, 4, description("Without again", {}))), "E_FORMAT");
  EXPECT_EQ(derive(3), "E_OK");
  EXPECT_EQ(offer(), "E_TERMS") << "the listing still sells version 1";
}

class PlantedOffer : public Offers {
 protected:
  PlantedOffer() : Offers(book_of_deeds()) {}
  void TearDown() override { forget_deeds(); }

  std::string findings_after(Deed deed) {
    set_next_deed(std::move(deed));
    proto::Resolution body;
    body.mutable_enact()->set_decision(id_text({}));
    RecordSpec record = spec("buyer", kGovern, body, {"buyer.finance"});
    record.version = 2;
    chain.must(record);
    return findings_in(chain);
  }
  // Writes the effects of an earlier purchase again, after a change.
  std::string findings_of_copy(const ShortId& id, const std::function<void(proto::ContractSign&)>& change) {
    const auto order = chain.read<proto::OrderState>(order_key(id)).value();
    const auto contract = chain.read<proto::ContractState>(contract_key(id)).value();
    proto::ContractSigned made;
    made.set_seller(contract.seller());
    made.set_buyer(contract.buyer());
    *made.mutable_sign() = chain.sign_body(id, {kPrice}).sign();
    made.mutable_sign()->set_cure_days(terms.cure_days());
    *made.mutable_sign()->mutable_licence() = chain.read<proto::LicenceState>(licence_key(id))->terms();
    change(*made.mutable_sign());
    return findings_after([=](Execution& execution) {
      execution.change(order_key(execution.new_id()), 1601, proto::OrderPlaced(), order);
      execution.change(contract_key(execution.new_id()), kEffectContractSigned, made, contract);
    });
  }
};

TEST_F(PlantedOffer, lacks_the_sellers_signature) {
  proto::OfferState forged;
  *forged.mutable_terms() = terms;
  forged.add_holders(chain.oid("provider"));
  const SubjectKey key = offer_key(sale.listing);
  EXPECT_THAT(
      findings_after([=](Execution& execution) { execution.change(key, kEffectOfferSet, forged, forged); }),
      ::testing::ContainsRegex("I49[^\n]*not signed by a majority"));
}

TEST_F(PlantedOffer, is_for_a_described_product) {
  list_described_product();
  const SubjectKey key = offer_key(sale.listing);
  const proto::OfferState forged;
  EXPECT_THAT(
      findings_after([=](Execution& execution) { execution.change(key, kEffectOfferSet, forged, forged); }),
      ::testing::ContainsRegex("I49[^\n]*has no inputs"));
}

TEST_F(PlantedOffer, is_bought_without_money_on_other_terms_or_after_its_withdrawal) {
  ASSERT_EQ(offer(), "E_OK");
  const ShortId id = bought();
  const auto same = [](proto::ContractSign&) {};
  const std::string unfunded = findings_of_copy(id, same);
  EXPECT_THAT(unfunded, ::testing::ContainsRegex("I49[^\n]*did not fund"));
  EXPECT_THAT(unfunded, ::testing::Not(::testing::HasSubstr("differs from")));
  EXPECT_THAT(findings_of_copy(
                  id, [](auto& sign) { sign.mutable_licence()->add_acts(proto::LICENCE_ACT_REDISTRIBUTE); }),
              ::testing::ContainsRegex("I49[^\n]*differs from"));
  chain.must(offer_withdrawal("provider", sale.listing));
  EXPECT_THAT(findings_of_copy(id, same), ::testing::ContainsRegex("I49[^\n]*no standing offer"));
}

}  // namespace
}  // namespace circula::ledger::testing
