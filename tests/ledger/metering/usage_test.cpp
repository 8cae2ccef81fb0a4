// Metered deals from the listing to the settlement, and planted violations of I43.
#include <gmock/gmock.h>

#include "ledger/decisions/resolution.pb.h"
#include "ledger/disputes/dispute.h"
#include "ledger/market/tariff.h"
#include "ledger/tasks.h"
#include "ledger/trade/bill.h"
#include "ledger/trade/hold.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/trade_records.h"
#include "tests/ledger/usage_records.h"

namespace circula::ledger::testing {
namespace {

// Two months with a budget of 1,500.00 each. The first is the current one, and has a hold.
class Metering : public ::testing::Test {
 protected:
  static constexpr std::int64_t kBudget = 150'000;

  explicit Metering(const RuleBook& book = rule_book())
      : chain({.rules = TestChain::rules_from(3), .book = &book}) {
    RevenueAgreement terms = all_to(chain.oid("provider"));
    terms.steps = {PercentStep{chain.oid("exchange"), 20'000, ShareBase::kGross, 0, {}, {}},
                   SplitStep{{part(chain.oid("provider"), 700'000), part(chain.oid("vendor-b"), 300'000)}}};
    sale = metered_sale(chain, terms);
    open_contract();
  }
  void TearDown() override {
    EXPECT_EQ(findings_in(chain), "");
    EXPECT_EQ(chain.check_books(), "");
  }

  void open_contract(const std::vector<std::int64_t>& budgets = {kBudget, kBudget}) {
    id = chain.made_by(chain.sign_spec(monthly_sign_body(chain, sale, budgets), "provider", "buyer"));
    hold(1);
  }
  void hold(std::uint32_t n) {
    chain.fund("buyer", kBudget);
    chain.must(chain.hold_spec("buyer", id, n, kBudget));
  }
  std::string submit(const RecordSpec& record) { return chain.submit_name(record); }
  std::string count(const std::string& key, std::uint64_t units) {
    return submit(count_spec(key, id, 1, units));
  }
  std::string final_count(const std::string& key, std::uint64_t units) {
    return submit(count_spec(key, id, 1, units, true));
  }
  std::string settle(std::int64_t amount_minor) {
    return submit(chain.exchange_settle_spec("exchange", id, 1, amount_minor));
  }
  void after_month(Seconds seconds = 0) {
    chain.set_time_ms(ledger_ms(chain.milestone(id, 1).due_s() + 1 + seconds));
  }
  void serve(std::uint64_t units) {
    chain.must(count_spec("provider", id, 1, 0));
    after_month();
    chain.must(count_spec("provider", id, 1, units, true));
  }
  proto::UsageState counts() { return chain.read<proto::UsageState>(usage_key(id, 1)).value(); }
  proto::BillState bill() { return chain.read<proto::BillState>(bill_key(id, 1)).value(); }
  bool is_disputed() { return chain.read<proto::DisputedState>(disputed_key(id)).has_value(); }
  std::string first_task() {
    const SubjectKey key = contract_key(id);
    const auto read = [&](const SubjectKey& wanted) { return chain.ledger().subject(wanted); };
    const Task task =
        find_tasks(chain.genesis(), read, chain.time_ms(), std::span(&key, 1), {}).value().at(0).tasks.at(0);
    return std::string(task.action) + " " + chain.name_of(task.actors.at(0)) +
           (task.permitted ? "" : " blocked");
  }

  TradeChain chain;
  OnSale sale;
  ShortId id{};
};

TEST_F(Metering, a_silent_buyer_pays_the_sellers_count) {
  serve(2'000'000);
  after_month(7 * kDay - 1);
  EXPECT_EQ(settle(116'500), "E_NOT_ACCEPTED");
  after_month(7 * kDay);
  EXPECT_EQ(final_count("buyer", 1'985'000), "E_LATE");
  EXPECT_EQ(settle(kBudget), "E_AMOUNT");
  EXPECT_EQ(settle(116'499), "E_AMOUNT");
  EXPECT_EQ(settle(116'500), "E_OK");
  EXPECT_EQ(chain.available("buyer"), 33'500);
  EXPECT_EQ(chain.available("exchange"), 2'330);
  EXPECT_EQ(chain.available("provider"), 79'919);
  EXPECT_EQ(chain.available("vendor-b"), 34'251);
}

TEST_F(Metering, a_count_within_the_tolerance_is_billed) {
  serve(2'000'000);
  EXPECT_EQ(final_count("buyer", 1'985'000), "E_OK");
  EXPECT_EQ(bill().priced_by(), proto::BILL_BASIS_BUYER_COUNT);
  EXPECT_EQ(bill().metered().log().digest(), data_digest("log of buyer").digest());
  EXPECT_EQ(final_count("buyer", 1'980'000), "E_STATE");
  EXPECT_EQ(settle(115'750), "E_OK");
  EXPECT_EQ(chain.available("buyer"), 34'250);
}

TEST_F(Metering, a_lower_count_opens_a_dispute_whose_ruling_replaces_the_bill) {
  serve(2'000'000);
  const ShortId dispute = chain.made_by(count_spec("buyer", id, 1, 1'900'000, true));
  EXPECT_EQ(chain.read<proto::DisputeState>(dispute_key(dispute)).value().claimed_price_minor(), 111'500);
  EXPECT_EQ(bill().amount_minor(), 116'500);
  EXPECT_EQ(settle(116'500), "E_DISPUTED");
  proto::Dispute ruling;
  ruling.mutable_rule()->set_dispute(id_text(dispute));
  ruling.mutable_rule()->set_price_minor(114'000);
  *ruling.mutable_rule()->mutable_document() = data_digest("award");
  chain.must(spec("arbitrator", kRecordDispute, ruling));
  EXPECT_EQ(bill().metered().units(), 2'000'000U);
  EXPECT_EQ(settle(114'000), "E_OK");
}

TEST_F(Metering, compares_the_counts_at_each_boundary) {
  struct Case {
    std::uint64_t seller, buyer;
    std::int64_t billed_minor;
    bool disputed;
  };
  for (const Case& one : {Case{2'000'000, 1'980'000, 115'500, false},
                          {2'000'000, 1'979'999, 116'500, true},
                          {2'000'000, 2'500'000, 116'500, false},
                          {kUnitsMax, 3'000'000, kBudget, false},
                          {50'100, 50'000, 0, false},
                          {60'000, 0, 700, true}}) {
    open_contract();
    serve(one.seller);
    EXPECT_EQ(final_count("buyer", one.buyer), "E_OK");
    EXPECT_EQ(bill().amount_minor(), one.billed_minor) << one.buyer;
    EXPECT_EQ(is_disputed(), one.disputed) << one.buyer;
  }
}

TEST_F(Metering, a_new_tariff_applies_only_to_new_orders_and_can_tolerate_nothing) {
  EXPECT_EQ(submit(tariff_change_spec(sale.listing, weather_tariff())), "E_DUPLICATE");
  EXPECT_EQ(submit(tariff_change_spec(sale.listing, tariff_with({{5, 0}}))), "E_AMOUNT");
  proto::Tariff strict = tariff_with({{0, 1'000'000}});
  strict.clear_tolerance_ppm();
  RecordSpec alone = tariff_change_spec(sale.listing, strict);
  alone.signers.clear();
  EXPECT_EQ(submit(alone), "E_POLICY");
  chain.must(tariff_change_spec(sale.listing, strict));
  serve(1'000'000);
  EXPECT_EQ(bill().amount_minor(), 66'500);

  open_contract();
  serve(1'000);
  EXPECT_EQ(final_count("buyer", 999), "E_OK");
  EXPECT_EQ(bill().amount_minor(), 1'000);
  EXPECT_TRUE(is_disputed());
}

TEST_F(Metering, a_bill_of_0_closes_the_month_and_frees_the_hold) {
  open_contract({kBudget});
  serve(30'000);
  EXPECT_EQ(chain.read<proto::ContractState>(contract_key(id))->status(), proto::CONTRACT_STATUS_CLOSED);
  EXPECT_EQ(chain.available("buyer"), kBudget);
  EXPECT_EQ(final_count("buyer", 30'000), "E_STATE");
  EXPECT_EQ(settle(1), "E_SETTLED");
}

TEST_F(Metering, a_gateway_reports_running_totals_and_reads_the_remaining_calls) {
  chain.must(
      spec("provider", kKey, addition(chain, "gateway", chain.oid("provider"), proto::KEY_USAGE_SYSTEM)));
  const std::pair<std::uint64_t, std::uint64_t> cases[] = {
      {0, 2'670'000}, {2'000'000, 670'000}, {2'000'000, 670'000}, {9'000'000, 0}, {70'000, 2'600'000}};
  for (const auto& [units, remaining] : cases) {
    EXPECT_EQ(count("gateway", units), "E_OK");
    EXPECT_EQ(counts().remaining_units(), remaining);
  }
  EXPECT_EQ(count("buyer", 5), "E_OK");
  EXPECT_EQ(counts().remaining_units(), 2'600'000U);
  EXPECT_EQ(counts().seller_count().cost_minor(), 1'400);
  EXPECT_EQ(submit(chain.release_spec("buyer", id, 1)), "E_DELIVERED");
}

TEST_F(Metering, counts_and_tasks_follow_the_month) {
  EXPECT_EQ(count("merchant", 0), "E_ROLE");
  EXPECT_EQ(count("buyer", 0), "E_NOT_DELIVERED");
  EXPECT_EQ(count("provider", kUnitsMax + 1), "E_LIMIT");
  EXPECT_EQ(submit(count_spec("provider", id, 3, 0)), "E_NOT_FOUND");
  EXPECT_EQ(submit(chain.start_spec("provider", id, 1)), "E_TERMS");
  EXPECT_EQ(first_task(), "start_metering provider");
  EXPECT_EQ(count("provider", 0), "E_OK");
  after_month(-1);
  EXPECT_EQ(submit(count_spec("provider", id, 2, 0)), "E_TOO_SOON");
  EXPECT_EQ(final_count("provider", 60'000), "E_TOO_SOON");
  EXPECT_EQ(first_task(), "hold buyer");  // for the second month

  after_month();
  EXPECT_EQ(first_task(), "final_count provider");
  EXPECT_EQ(submit(count_spec("provider", id, 2, 0)), "E_NOT_FUNDED");
  EXPECT_EQ(final_count("buyer", 60'000), "E_NOT_DELIVERED");
  auto no_log = parse_canonical<proto::Usage>(count_spec("provider", id, 1, 1, true).body).value();
  no_log.mutable_count()->clear_log();
  EXPECT_EQ(submit(spec("provider", kRecordUsage, no_log)), "E_FORMAT");
  EXPECT_EQ(final_count("provider", 60'000), "E_OK");
  EXPECT_EQ(counts().remaining_units(), 0U);
  EXPECT_EQ(final_count("provider", 70'000), "E_STATE");
  EXPECT_EQ(submit(chain.reject_spec("buyer", id, 1)), "E_TERMS");
  EXPECT_EQ(first_task(), "confirm_count buyer");
}

TEST_F(Metering, a_month_cannot_be_billed_without_having_started) {
  after_month();
  EXPECT_EQ(final_count("provider", 60'000), "E_STATE");
}

TEST_F(Metering, the_buyer_can_end_a_month_without_cost_only_after_the_cure_period) {
  EXPECT_EQ(count("provider", 50'000), "E_OK");
  after_month(10 * kDay - 1);
  EXPECT_EQ(submit(chain.terminate_spec({"buyer"}, id)), "E_POLICY");
  after_month(10 * kDay);
  EXPECT_EQ(submit(chain.terminate_spec({"buyer"}, id)), "E_OK");
  EXPECT_EQ(final_count("provider", 2'000'000), "E_STATE");
}

TEST_F(Metering, the_buyer_closes_an_overdue_month_with_its_final_count) {
  const std::pair<std::uint64_t, std::int64_t> cases[] = {
      {2'100'000, 121'500}, {1'985'000, 115'750}, {0, 116'500}};
  for (const auto& [units, billed_minor] : cases) {
    open_contract({kBudget});
    EXPECT_EQ(count("provider", 2'000'000), "E_OK");
    after_month(10 * kDay - 1);
    EXPECT_EQ(final_count("buyer", units), "E_NOT_DELIVERED");
    after_month(10 * kDay);
    EXPECT_EQ(submit(chain.terminate_spec({"buyer"}, id)), "E_DELIVERED");
    EXPECT_EQ(final_count("buyer", units), "E_OK");
    EXPECT_EQ(final_count("provider", 3'000'000), "E_STATE");
    EXPECT_EQ(bill().amount_minor(), billed_minor);
    EXPECT_EQ(settle(billed_minor), units == 0 ? "E_DISPUTED" : "E_OK");
  }
}

TEST_F(Metering, the_buyer_cannot_close_a_disputed_month_after_the_stay) {
  for (const std::uint64_t units : {0U, 60'000U}) {
    open_contract({kBudget});
    EXPECT_EQ(count("provider", units), "E_OK");
    const ShortId dispute = chain.made_by(spec("provider", kRecordDispute, dispute_open_body(id, 1, 9'000)));
    after_month(120 * kDay);
    EXPECT_EQ(final_count("buyer", units), "E_DISPUTED");
    chain.must(spec("arbitrator", kRecordDispute, dispute_rule_body(dispute, 9'000)));
    EXPECT_EQ(settle(9'000), "E_OK");
  }
}

TEST_F(Metering, the_buyer_cannot_close_the_month_of_a_suspended_seller) {
  EXPECT_EQ(count("provider", 0), "E_OK");
  chain.must(spec("regulator", kOrg, suspension(chain.oid("provider"))));
  after_month(10 * kDay);
  EXPECT_EQ(final_count("buyer", 0), "E_ORG_SUSPENDED");
  chain.must(spec("regulator", kOrg, reinstatement(chain.oid("provider"))));
  EXPECT_EQ(final_count("buyer", 0), "E_TOO_SOON");
  EXPECT_EQ(final_count("provider", 2'000'000), "E_OK");
}

TEST_F(Metering, does_not_start_for_a_frozen_buyer) {
  chain.must(plain_freeze_spec(chain.oid("buyer")));
  EXPECT_EQ(first_task(), "start_metering provider blocked");
  EXPECT_EQ(count("provider", 0), "E_FROZEN");
}

TEST_F(Metering, of_important_data_starts_only_with_the_sellers_cdo_and_officer) {
  proto::ProductDescription important = description("grid", {of_asset(chain.product("provider", "grid"))});
  important.set_kind(proto::PRODUCT_KIND_DATASET);
  important.set_grade(5);
  chain.must(spec("provider.cdo", kProduct, version_body(sale.product, 2, important), {"provider"}));
  EXPECT_EQ(count("provider", 0), "E_POLICY");
  EXPECT_EQ(count("provider.cdo", 0), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(count_spec("provider", id, 1, 0), {"provider.cdo"})), "E_OK");
  EXPECT_EQ(count("provider", 1), "E_OK") << "later counts require only one key";
}

TEST_F(Metering, a_freeze_or_an_expired_licence_stops_the_service_but_not_the_bill) {
  open_contract({kBudget});
  EXPECT_EQ(count("provider", 0), "E_OK");
  chain.must(plain_freeze_spec(id_text(sale.product)));
  EXPECT_EQ(count("provider", 60'000), "E_FROZEN");
  after_month();
  EXPECT_EQ(count("provider", 60'000), "E_LICENCE_INACTIVE");
  EXPECT_EQ(first_task(), "final_count provider");
  EXPECT_EQ(final_count("provider", 0), "E_FROZEN");
  EXPECT_EQ(final_count("provider", 60'000), "E_OK");
  EXPECT_EQ(final_count("buyer", 60'000), "E_OK");
  EXPECT_EQ(settle(700), "E_FROZEN");
}

TEST_F(Metering, a_count_does_not_release_a_disputed_hold) {
  EXPECT_EQ(count("provider", 0), "E_OK");
  proto::Dispute body;
  body.mutable_open()->set_contract(id_text(id));
  body.mutable_open()->set_milestone(1);
  body.mutable_open()->set_ground(proto::DISPUTE_GROUND_QUALITY);
  *body.mutable_open()->mutable_evidence() = data_digest("outage");
  const ShortId dispute = chain.made_by(spec("buyer", kRecordDispute, body));
  after_month();
  EXPECT_EQ(final_count("provider", 0), "E_DISPUTED");
  EXPECT_EQ(final_count("provider", 2'000'000), "E_OK");
  const ShortId record = chain.made_by(count_spec("buyer", id, 1, 0, true));
  EXPECT_FALSE(chain.read<proto::DisputeState>(dispute_key(record)));
  EXPECT_EQ(chain.read<proto::DisputeState>(dispute_key(dispute))->submissions_size(), 2);
}

TEST_F(Metering, suspension_and_policies_bind_the_seller_but_not_the_buyer) {
  EXPECT_EQ(count("provider", 0), "E_OK");
  for (const char* side : {"provider", "buyer"})
    chain.must(policy_spec(side, {"record_type: 21 finance_keys: 2"}));
  EXPECT_EQ(count("provider", 1), "E_POLICY");
  EXPECT_EQ(count("buyer", 1), "E_OK");
  for (const char* side : {"provider", "buyer"})
    chain.must(spec("regulator", kOrg, suspension(chain.oid(side))));
  EXPECT_EQ(count("provider", 2), "E_ORG_SUSPENDED");
  EXPECT_EQ(count("buyer", 2), "E_OK");
}

TEST_F(Metering, an_agent_counts_for_one_side_within_its_mandate) {
  const auto by_agent = [&](const proto::MandateTerms& terms, std::uint64_t units, bool is_final = false) {
    return submit(
        as_agent(chain, chain.made_by(mandate_spec(chain, terms)), count_spec("", id, 1, units, is_final)));
  };
  proto::MandateTerms terms = mandate_terms(chain, "provider");
  terms.add_products(id_text(sale.product));
  EXPECT_EQ(by_agent(terms, 0), "E_OK");
  EXPECT_EQ(by_agent(terms, 7), "E_OK");
  terms.mutable_record_types()->RemoveLast();
  EXPECT_EQ(by_agent(terms, 8), "E_DELEGATION");
  EXPECT_EQ(by_agent(mandate_terms(chain, "buyer"), 7), "E_DELEGATION");
  after_month();
  EXPECT_EQ(by_agent(mandate_terms(chain, "provider"), 60'000, true), "E_OK");
  EXPECT_EQ(bill().amount_minor(), 700);
}

TEST_F(Metering, requires_a_budget_and_monthly_milestones) {
  EXPECT_EQ(submit(chain.order_spec("buyer", sale.listing, 0, 1, 1, kDay)), "E_AMOUNT");
  EXPECT_EQ(submit(chain.order_spec("buyer", sale.listing, 100, 1, 2, kDay)), "E_AMOUNT");
  const proto::Contract valid = monthly_sign_body(chain, sale, {kBudget, 200});
  const auto altered = [&](auto change) {
    proto::Contract body = valid;
    change(*body.mutable_sign());
    return submit(chain.sign_spec(body, "provider", "buyer"));
  };
  const Seconds due_s = valid.sign().milestones(0).due_s();
  EXPECT_EQ(
      altered([](auto& sign) { sign.mutable_milestones(1)->set_trigger(proto::MILESTONE_TRIGGER_DELIVERY); }),
      "E_TERMS");
  EXPECT_EQ(altered([&](auto& sign) { sign.mutable_milestones(0)->set_due_s(due_s - 1); }), "E_TERMS");
  EXPECT_EQ(altered([&](auto& sign) { sign.mutable_milestones(1)->set_due_s(due_s); }), "E_TERMS");
  EXPECT_EQ(altered([](auto& sign) { sign.mutable_licence()->set_modes(0, proto::DELIVERY_MODE_FILE); }),
            "E_TERMS");
  EXPECT_EQ(altered([](auto&) {}), "E_OK");

  proto::Contract amendment;
  amendment.mutable_amend()->set_contract(id_text(id));
  amendment.mutable_amend()->set_total_minor(kBudget + 200);
  *amendment.mutable_amend()->mutable_milestones() = valid.sign().milestones();
  EXPECT_EQ(submit(chain.sign_spec(amendment, "provider", "buyer")), "E_OK");
  amendment.mutable_amend()->mutable_milestones(1)->set_trigger(proto::MILESTONE_TRIGGER_DELIVERY);
  EXPECT_EQ(submit(chain.sign_spec(amendment, "provider", "buyer")), "E_TERMS");

  proto::Listing fixed;
  fixed.mutable_price()->set_listing(id_text(sale.listing));
  fixed.mutable_price()->set_price_minor(100);
  EXPECT_EQ(submit(spec("provider", kListing, fixed, {"exchange"})), "E_AMOUNT");
}

TEST(MeteringUpgrade, leaves_a_fixed_price_deal_of_rules_2_unmetered) {
  TradeChain chain({.rules = 2});
  const OnSale sale = chain.put_on_sale("provider", "roads", 1'000, all_to(chain.oid("provider")));
  const ShortId id = chain.signed_contract(sale, "provider", "buyer", {1'000});
  const RecordSpec monthly = chain.sign_spec(monthly_sign_body(chain, sale, {1'000}), "provider", "buyer");
  EXPECT_EQ(chain.submit_name(monthly), "E_TERMS");
  chain.upgrade_to(3);
  EXPECT_EQ(chain.submit_name(monthly), "E_TERMS");
  EXPECT_EQ(chain.submit_name(tariff_change_spec(sale.listing, weather_tariff())), "E_TERMS");
  EXPECT_EQ(chain.submit_name(count_spec("provider", id, 1, 0)), "E_TERMS");
}

class PlantedBill : public Metering {
 protected:
  PlantedBill() : Metering(book_of_deeds()) { serve(2'000'000); }
  void TearDown() override { forget_deeds(); }

  template <class State>
  void plant(const SubjectKey& key, std::uint16_t effect, const State& fields) {
    set_next_deed([=](Execution& execution) { execution.change(key, effect, fields, fields); });
    proto::Resolution body;
    body.mutable_enact()->set_decision(id_text({}));
    RecordSpec record = spec("exchange", kGovern, body);
    record.version = 2;
    chain.must(record);
  }
  void expect_found(const std::string& text) {
    EXPECT_THAT(findings_in(chain), ::testing::ContainsRegex("I43[^\n]*" + text));
  }
};

TEST_F(PlantedBill, is_lowered_without_a_count) {
  proto::BillState lower = bill();
  lower.set_amount_minor(116'499);
  plant(bill_key(id, 1), kEffectBilled, lower);
  expect_found("without a count");
  EXPECT_EQ(final_count("buyer", 2'000'000), "E_OK");
  expect_found("does not follow from the tariff");
}

TEST_F(PlantedBill, is_ignored_by_a_settlement_or_loses_its_tariff) {
  proto::HoldEnded ended;
  ended.set_status(proto::HOLD_STATUS_POSTED);
  ended.set_posted_minor(kBudget);
  plant(hold_key(id, 1), kEffectHoldEnded, ended);
  expect_found("differs from its bill");
  plant(tariff_key(sale.listing, 1), kEffectTariffSet, proto::TariffState());
  expect_found("changed after");
}

}  // namespace
}  // namespace circula::ledger::testing
