// Rules 4: the detection of outages, and the deadlines that they move.
#include "ledger/members/govern.pb.h"
#include "ledger/money/payout_request.h"
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/share_records.h"
#include "tests/ledger/upgraded_market.h"
#include "tests/ledger/usage_records.h"

namespace circula::ledger::testing {
namespace {

class Outages : public UpgradedMarket {
 protected:
  static Seconds at(const std::string& time) { return parse_time(time).value(); }
  proto::Outage outage() { return chain.read<proto::Outage>(config_key("outage")).value_or(proto::Outage()); }

  // The probe's result changes at the deadline or, after an outage from its last second, when the grace period ends.
  void expect_moved(Seconds deadline_s, const Probe& probe, const std::string& before,
                    const std::string& after) {
    jump_to(deadline_s - 1);
    EXPECT_EQ(trial_at(deadline_s + kOutageGap, probe), after) << "under rules 3";
    upgrade();
    EXPECT_EQ(trial_at(deadline_s, probe), after) << "without an outage";
    EXPECT_EQ(trial_at(deadline_s + kOutageGap, probe), before) << "after the outage";
    jump_to(deadline_s + kOutageGap);
    idle_until(outage().grace_until_s() - 1);
    EXPECT_EQ(trial_at(chain.now_s() + 1, probe), after) << "after the grace period";
    EXPECT_EQ(probe(), before) << "in its last second";
    idle_until(chain.now_s() + 1);
  }
  void expect_moved(Seconds deadline_s, const RecordSpec& record, const std::string& before,
                    const std::string& after) {
    expect_moved(deadline_s, submission(record), before, after);
  }

  void start() { contract = started_delivery(chain, sale, "buyer"); }
  void deliver() {
    start();
    chain.must(chain.complete_spec("provider", contract, 1));
  }
  proto::MilestoneState milestone() { return chain.milestone(contract, 1); }
  RecordSpec termination(const std::string& by = "buyer") { return chain.terminate_spec({by}, contract); }
  RecordSpec rejection() { return chain.reject_spec("buyer", contract, 1); }
  RecordSpec settlement() { return chain.exchange_settle_spec("exchange", contract, 1, 1'000); }
  RecordSpec complaint() {
    deliver();
    chain.must(chain.accept_spec("buyer", contract, 1));
    return spec("buyer", kRecordDispute, dispute_open_body(contract, 1, 0));
  }
  ShortId share_request() {
    for (const char* side : {"department", "tax"}) chain.must(department_credential_spec(chain.oid(side)));
    const ShortId entry = published_entry(chain, "department", entry_content("C"));
    return chain.made_by(share_spec("tax", share_request_body(entry, at("2028-01-01"))));
  }

  ShortId contract{};
};

TEST_F(Outages, begin_at_a_gap_of_30_minutes) {
  chain.upgrade_to(4);
  jump_to(chain.now_s() + 1'799);
  EXPECT_EQ(outage().to_s(), 0);
  jump_to(chain.now_s() + 1'800);
  EXPECT_EQ(outage().from_s(), chain.now_s() - 1'800);
  EXPECT_EQ(outage().to_s(), chain.now_s());
  EXPECT_EQ(outage().grace_until_s(), at("2026-03-04"));
}

TEST_F(Outages, return_up_to_10_lost_days_and_continue_within_the_grace_period) {
  upgrade();
  const Seconds from_s = chain.now_s();
  jump_to(from_s + 7 * kDay);
  EXPECT_EQ(outage().grace_until_s(), from_s + 14 * kDay);
  idle_until(from_s + 14 * kDay - 1);
  jump_to(from_s + 30 * kDay);
  EXPECT_EQ(outage().from_s(), from_s);
  EXPECT_EQ(outage().grace_until_s(), from_s + 40 * kDay);
  idle_until(from_s + 40 * kDay);
  jump_to(from_s + 50 * kDay);
  EXPECT_EQ(outage().from_s(), from_s + 40 * kDay);
}

TEST_F(Outages, are_avoided_by_a_block_after_a_third_of_the_gap) {
  const auto wait_ms = [&] { return chain.ledger().next_block_ms().value().value() - chain.time_ms(); };
  EXPECT_GT(wait_ms(), kDayMs);
  chain.upgrade_to(4);
  EXPECT_EQ(wait_ms(), 600'000U);
  chain.must(chain.order_spec("buyer", sale.listing, 1'000, 1, 1, 60));
  EXPECT_EQ(wait_ms(), 60'000U);
  for (const Seconds invalid_ms : {Seconds{9'999}, 7 * kDay * 1'000 + 1})
    EXPECT_EQ(chain.decide(parameter("outage_after_ms", 1'800'000, invalid_ms)).code, Code::E_FORMAT);
  set_parameter("outage_after_ms", 1'800'000, 10'000);
  EXPECT_EQ(wait_ms(), 3'333U);
}

TEST(IdleTime, is_no_outage_after_genesis_before_the_upgrade_or_on_a_scripted_clock) {
  if (TestChain::usual_rules() > 4) GTEST_SKIP() << "the idle week before a further upgrade is an outage";
  TestChain founded({.rules = 4, .has_outages = true});
  founded.advance_ms(kDayMs);
  founded.execute({});
  TestChain upgraded({.profile = proto::PROFILE_PRODUCTION, .rules = 3});
  upgraded.upgrade_to(4);  // after 7 days without a block
  DecidedChain scripted(TestChain::Options{.clock = proto::CLOCK_SCRIPTED, .rules = 4, .has_outages = true});
  for (int day = 0; day < 2; ++day) scripted.move_clock(kDayMs);
  EXPECT_FALSE(scripted.ledger().next_block_ms().value());
  for (TestChain* chain : std::vector<TestChain*>{&founded, &upgraded, &scripted})
    EXPECT_FALSE(chain->read<proto::Outage>(config_key("outage")));
}

TEST(EmergencyStops, are_outages_from_rules_4_but_only_on_a_scripted_clock) {
  for (const auto& [rules, clock, code] : {std::tuple(3U, proto::CLOCK_SCRIPTED, "E_LATE"),
                                           {4U, proto::CLOCK_WALL, "E_LATE"},
                                           {4U, proto::CLOCK_SCRIPTED, "E_OK"}}) {
    DecidedChain chain(TestChain::Options{.clock = clock, .rules = rules});
    const OnSale sale = chain.put_on_sale("provider", "roads", 1'000, all_to(chain.oid("provider")));
    const ShortId contract = started_delivery(chain, sale, "buyer");
    chain.must(chain.complete_spec("provider", contract, 1));
    chain.set_time_ms(ledger_ms(chain.milestone(contract, 1).accept_until_s() - 1));
    require_ok(chain.decide(stop(kAcceptance, chain.time_ms() + 60'000)));
    chain.advance_ms(60'000);
    EXPECT_EQ(chain.submit_name(chain.reject_spec("buyer", contract, 1)), code);
    EXPECT_EQ(findings_in(chain), "");
  }
}

TEST_F(Outages, move_no_validity_period_and_no_period_outside_them) {
  const RecordSpec late = complaint();
  go_to("2026-04-02");
  upgrade();
  const ShortId order = chain.made_by(chain.order_spec("buyer", sale.listing, 1'000, 1, 1, kDay));
  go_to("2026-04-20");
  EXPECT_EQ(submit(late), "E_LATE");
  EXPECT_EQ(chain.read<proto::OrderState>(order_key(order))->status(), proto::ORDER_STATUS_EXPIRED);
  deliver();
  idle_until(milestone().accept_until_s());
  ASSERT_LT(chain.now_s(), outage().grace_until_s());
  EXPECT_EQ(submit(settlement()), "E_OK");
}

TEST_F(Outages, move_deemed_acceptance) {
  deliver();
  expect_moved(milestone().accept_until_s(), settlement(), "E_NOT_ACCEPTED", "E_OK");
  EXPECT_EQ(milestone().accepted_at_s(), outage().grace_until_s());
}

TEST_F(Outages, move_the_payment_date) {
  contract = chain.signed_contract(sale, "provider", "buyer", {1'000});
  expect_moved(milestone().due_s(), termination("provider"), "E_POLICY", "E_OK");
}

TEST_F(Outages, move_the_delivery_date) {
  start();
  expect_moved(std::max(milestone().due_s(), milestone().cure_until_s()), termination(), "E_POLICY", "E_OK");
}

TEST_F(Outages, move_the_cure_period) {
  deliver();
  chain.must(rejection());
  expect_moved(milestone().cure_until_s(), chain.complete_spec("provider", contract, 1), "E_OK", "E_LATE");
}

TEST_F(Outages, move_the_time_to_contest_a_rejection) {
  deliver();
  chain.must(rejection());
  expect_moved(at("2026-03-24"), termination(), "E_TOO_SOON", "E_OK");
}

TEST_F(Outages, move_the_grace_period_of_a_reinstated_seller) {
  start();
  chain.must(spec("regulator", kOrg, suspension(chain.oid("provider"))));
  go_to("2026-05-01");
  chain.must(spec("regulator", kOrg, reinstatement(chain.oid("provider"))));
  expect_moved(at("2026-05-12"), termination(), "E_TOO_SOON", "E_OK");
}

TEST_F(Outages, move_the_sellers_final_count) {
  const OnSale metered = metered_sale(chain, all_to(chain.oid("provider")));
  contract = chain.made_by(chain.sign_spec(monthly_sign_body(chain, metered, {1'000}), "provider", "buyer"));
  chain.fund("buyer", 1'000);
  chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  chain.must(count_spec("provider", contract, 1, 0));
  expect_moved(milestone().cure_until_s(), count_spec("buyer", contract, 1, 0, true), "E_NOT_DELIVERED",
               "E_OK");
}

TEST_F(Outages, move_the_dispute_window) { expect_moved(at("2026-04-02"), complaint(), "E_OK", "E_LATE"); }

TEST_F(Outages, move_the_forums_deadline) {
  const ShortId id = chain.made_by(complaint());
  expect_moved(chain.read<proto::DisputeState>(dispute_key(id))->rule_by_s(),
               spec("regulator", kRecordDispute, dispute_rule_body(id, 0)), "E_TOO_SOON", "E_OK");
}

TEST_F(Outages, move_the_stay_of_a_dispute) {
  const ShortId id = chain.made_by(complaint());
  expect_moved(chain.read<proto::DisputeState>(dispute_key(id))->stay_until_s(), settlement(), "E_DISPUTED",
               "E_OK");
}

TEST_F(Outages, move_the_decision_on_an_objection) {
  const ShortId id = objection();
  expect_moved(chain.read<proto::ObjectionState>(objection_key(id))->decide_by_s(), dismissal(id), "E_OK",
               "E_LATE");
}

TEST_F(Outages, move_a_public_notice) {
  set_parameter("notice_working_days", 0, 5);
  const ShortId id = registered(chain, "provider", asset_body("rails"));
  chain.must(chain.notice_spec(id));
  expect_moved(asset_state(chain, id).notice_ends_s(), chain.issue_spec(id, "provider"), "E_NOTICE", "E_OK");
  chain.must(chain.issue_spec(id, "provider"));
}

TEST_F(Outages, move_an_examination) {
  const ShortId id = registered(chain, "provider", asset_body("rails"));
  proto::TitleDecision body;
  body.mutable_accept()->set_subject(id_text(id));
  chain.must(title_spec("registrar", kCertify, 2, body));
  body.mutable_extend()->set_subject(id_text(id));
  body.mutable_extend()->set_reason("complex sources");
  expect_moved(chain.read<proto::TitleState>(title_key(id))->examine_by_s(),
               title_spec("registrar", kCertify, 2, body), "E_OK", "E_LATE");
}

TEST_F(Outages, move_the_answer_to_a_sharing_request) {
  const ShortId id = share_request();
  expect_moved(chain.read<proto::ShareState>(share_key(id))->answer_due_s(),
               share_spec("department", share_body("extend", id), {"regulator"}), "E_OK", "E_LATE");
}

TEST_F(Outages, move_the_due_date_of_a_duty) {
  const SubjectKey key = share_key(share_request());
  const auto status = [&] {
    return tasks_of(key).duties.at(0).is_overdue(chain.time_ms()) ? "overdue" : "open";
  };
  expect_moved(tasks_of(key).duties.at(0).due_s, status, "open", "overdue");
}

// The waiting periods of production, on a wall clock.
class OutageWaits : public ::testing::Test {
 protected:
  OutageWaits() { chain.upgrade_to(4); }
  void TearDown() override { EXPECT_EQ(findings_in(chain), ""); }

  // An outage of 7 days covers the whole wait, which then ends 7 days later.
  void expect_moved(const std::function<bool()>& is_over) {
    require_ok(chain.decide(parameter("outage_after_ms", 1'800'000, 7 * kDay * 1'000)));
    for (const std::uint64_t gap_ms : {7 * kDayMs, 7 * kDayMs - 1, std::uint64_t{1}}) {
      chain.advance_ms(gap_ms);
      chain.execute({});
      EXPECT_EQ(is_over(), gap_ms == 1) << gap_ms;
    }
  }

  DecidedChain chain{TestChain::Options{.profile = proto::PROFILE_PRODUCTION,
                                        .rules = 3,
                                        .voters = 3,
                                        .owners = {"exchange", "exchange-2", "bank"}}};
};

TEST_F(OutageWaits, include_the_veto_window_of_a_resolution) {
  require_ok(chain.propose(parameter("notice_working_days", 5, 40), {"exchange-2"}));
  expect_moved([&] { return parameters_of(chain).notice_working_days() == 40; });
}

TEST_F(OutageWaits, include_the_veto_window_of_a_membership_change) {
  proto::Govern body;
  body.mutable_propose()->mutable_members()->add_remove(3);
  chain.must(spec("exchange", kGovern, body, {"exchange-2"}));
  expect_moved([&] { return chain.ledger().members()->next.has_value(); });
}

TEST_F(OutageWaits, include_a_key_recovery) {
  const std::string member = test_oid(500);
  admit(chain, "member", member);
  chain.must(
      spec("exchange", kKey, addition(chain, "second", chain.oid("exchange"), proto::KEY_USAGE_OFFICER)));
  chain.must(spec("exchange", kKey, recovery(chain, "new", member), {"second", "bank"}));
  expect_moved([&] {
    if (chain.submit_name(spec("new", kKey, revocation(chain, "member"))) == "E_OK") return true;
    EXPECT_EQ(chain.submit_name(spec("exchange", kKey, revocation(chain, "member"))), "E_LAST_KEY");
    return false;
  });
}

TEST_F(OutageWaits, include_a_policy_change) {
  chain.must(policy_spec("buyer", {"record_type: 4 cdo_keys: 1"}));
  expect_moved(
      [&] { return chain.submit_name(mandate_spec(chain, mandate_terms(chain, "buyer"))) == "E_POLICY"; });
}

TEST_F(OutageWaits, include_a_new_payout_account) {
  const auto name_account = [&](auto& operation) {
    operation.set_payee(chain.oid("buyer"));
    operation.set_exchange(chain.oid("exchange"));
    operation.set_currency("CNY");
    *operation.mutable_account() = data_digest("account", true);
  };
  chain.fund("buyer", 100);
  proto::PayoutRequest request;
  name_account(*request.mutable_register_());
  request.mutable_register_()->set_bank_name("ICBC");
  request.mutable_register_()->set_last_four("4711");
  chain.must(title_spec("buyer", kPayout, 2, request));
  name_account(*request.mutable_confirm());
  chain.must(title_spec("bank.finance", kPayout, 2, request));
  proto::Payout payout;
  name_account(*payout.mutable_order());
  payout.mutable_order()->set_amount_minor(1);
  expect_moved([&] { return chain.submit_name(spec("buyer.finance", kPayout, payout)) == "E_OK"; });
}

}  // namespace
}  // namespace circula::ledger::testing
