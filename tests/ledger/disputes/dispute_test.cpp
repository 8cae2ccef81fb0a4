// Record 25 DISPUTE. Unless a test loads the official calendar, only weekends are days off.
#include "ledger/format/membership.h"
#include "ledger/money/posting.h"
#include "tests/ledger/chain_terms.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/duties/duty_market.h"
#include "tests/ledger/identity_records.h"

namespace circula::ledger::testing {
namespace {

// On 1 April, buyer has signed for milestones of 600 and 400 fen, and has deposited their total.
class Disputes : public DutyMarket {
 protected:
  explicit Disputes(std::uint32_t rules = TestChain::rules_from(3)) : DutyMarket(rules) {
    go_to("2026-04-01T10:00:00+08:00");
    contract = chain.signed_contract(sale, "provider", "buyer", {600, 400});
    chain.fund("buyer", 1'000);
  }

  void hold() { chain.must(chain.hold_spec("buyer", contract, 1, 600)); }
  void accept() {
    hold();
    chain.deliver("provider", contract, 1);
    chain.must(chain.accept_spec("buyer", contract, 1));
  }
  ShortId settled() { return chain.settle_whole("provider", "buyer", contract, 1, 600); }
  RecordSpec settle(std::int64_t minor) { return chain.exchange_settle_spec("exchange", contract, 1, minor); }

  RecordSpec open(const std::string& by = "buyer", std::int64_t price_minor = 0, std::uint32_t n = 1) {
    return spec(by, kRecordDispute, dispute_open_body(contract, n, price_minor));
  }
  RecordSpec reopen(const std::string& order, const std::string& source = {},
                    const std::string& by = "buyer") {
    proto::Dispute body = dispute_open_body(contract, 1, 0);
    body.mutable_open()->set_reg_order(order);
    body.mutable_open()->set_asset(source);
    return spec(by, kRecordDispute, body);
  }
  RecordSpec reply(const std::string& by = "provider") {
    return spec(by, kRecordDispute, dispute_reply_body(id));
  }
  RecordSpec withdraw(const std::string& by = "buyer") {
    return spec(by, kRecordDispute, dispute_withdraw_body(id));
  }
  RecordSpec rule(std::int64_t price_minor, const std::string& by = "arbitrator") {
    return spec(by, kRecordDispute, dispute_rule_body(id, price_minor));
  }
  RecordSpec agree(std::int64_t price_minor, std::vector<std::string> with = {"provider", "exchange"}) {
    return spec("buyer", kRecordDispute, dispute_agree_body(contract, 1, price_minor), std::move(with));
  }
  RecordSpec waive(std::int64_t minor, const std::string& by = "buyer") {
    return spec(by, kRecordDispute, dispute_waive_body(chain.oid("provider"), chain.oid("exchange"), minor));
  }
  RecordSpec drafted(RecordSpec record) {
    record.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
    chain.advance_ms(1'000);
    return record;
  }
  void set_parent(const std::string& child, const std::string& parent) {
    proto::Org body;
    body.mutable_update()->set_oid(chain.oid(child));
    proto::OrgProfile& profile = *body.mutable_update()->mutable_profile();
    profile = chain.read<proto::OrgState>(org_key(chain.oid(child)))->profile();
    profile.set_parent(chain.oid(parent));
    chain.must(spec(child, kOrg, body, {parent}));
  }
  void suspend(const std::string& name) { chain.must(spec("regulator", kOrg, suspension(chain.oid(name)))); }

  proto::DisputeState state() { return chain.read<proto::DisputeState>(dispute_key(id)).value(); }
  proto::ContractStatus status(std::uint32_t n = 1) { return chain.milestone(contract, n).status(); }
  std::int64_t owed(const std::string& name) { return chain.balance(AccountKind::kOwed, name); }

  ShortId contract{}, id{};
};

TEST_F(Disputes, a_ruling_after_settlement_refunds_from_every_payee) {
  load_official_calendar(chain);
  RevenueAgreement terms = all_to(chain.oid("provider"));
  terms.steps = {PercentStep{chain.oid("exchange"), 20'000, ShareBase::kGross, 0, {}, {}},
                 SplitStep{{part(chain.oid("provider"), 700'000), part(chain.oid("vendor-b"), 300'000)}}};
  const OnSale index = chain.put_on_sale("provider", "index", 1'000'000, terms);
  go_to("2026-09-24T10:00:00+08:00");
  contract = chain.signed_contract(index, "provider", "buyer", {1'000'000});
  chain.fund("buyer", 999'000);
  const ShortId event = chain.settle_whole("provider", "buyer", contract, 1, 1'000'000);
  chain.pay_out("vendor-b", 294'000);
  chain.feed_guarantee_fund(100'000);

  id = chain.made_by(open("buyer", 600'000));
  EXPECT_EQ(duties(dispute_key(id)),
            "provider reply_dispute 2026-10-15 open; arbitrator rule_dispute 2026-11-26 open");
  EXPECT_EQ(submit(chain.exchange_refund_spec("provider", event, 1)), "E_DISPUTED");
  go_to("2026-10-16");
  chain.must(reply());
  chain.must(rule(750'000));
  EXPECT_EQ(duties(dispute_key(id)),
            "provider reply_dispute 2026-10-15 late; arbitrator rule_dispute 2026-11-26 done");
  EXPECT_EQ(state().refunded_minor(), 250'000);
  EXPECT_EQ(chain.available("exchange"), 20'000 - 5'000);
  EXPECT_EQ(chain.available("provider"), 686'000 - 171'500);
  EXPECT_EQ(chain.available("buyer"), 176'500) << "the guarantee fund advances nothing";
  EXPECT_EQ(owed("vendor-b"), 73'500);
  EXPECT_EQ(chain.balance(AccountKind::kDue, "buyer"), 73'500);
  EXPECT_EQ(submit(rule(0)), "E_STATE");
  EXPECT_EQ(submit(chain.exchange_refund_spec("provider", event, 750'001)), "E_REFUND_EXCEEDS");
}

TEST_F(Disputes, a_ruling_before_settlement_is_the_final_bill) {
  hold();
  chain.deliver("provider", contract, 1);
  chain.must(chain.reject_spec("buyer", contract, 1));
  id = chain.made_by(open("provider", 600));
  EXPECT_EQ(submit(rule(601)), "E_AMOUNT");
  chain.must(rule(450));
  EXPECT_EQ(duties(dispute_key(id)), "arbitrator rule_dispute 2026-05-27 done");
  EXPECT_EQ(submit(open()), "E_DUPLICATE");
  EXPECT_EQ(submit(reply()), "E_STATE");
  EXPECT_EQ(submit(settle(600)), "E_AMOUNT");
  chain.must(settle(450));
  EXPECT_EQ(chain.available("provider"), 450);
  EXPECT_EQ(chain.available("buyer"), 550);
}

TEST_F(Disputes, a_ruling_for_the_settled_price_moves_nothing) {
  chain.must(chain.exchange_refund_spec("provider", settled(), 100));
  id = chain.made_by(open());
  EXPECT_EQ(submit(rule(501)), "E_AMOUNT");
  chain.must(rule(500));
  EXPECT_EQ(chain.available("provider"), 500);
}

TEST_F(Disputes, require_a_side_money_and_evidence) {
  EXPECT_EQ(submit(open()), "E_NOT_FUNDED");
  EXPECT_EQ(submit(agree(0)), "E_NOT_FUNDED");
  EXPECT_EQ(submit(open("merchant")), "E_ROLE") << "a stranger learns nothing about the milestone";
  hold();
  EXPECT_EQ(submit(open("buyer.finance")), "E_POLICY");
  EXPECT_EQ(submit(open("buyer", 601)), "E_AMOUNT");
  EXPECT_EQ(submit(open("buyer", -1)), "E_AMOUNT");
  EXPECT_EQ(submit(open("buyer", 0, 0)), "E_NOT_FOUND");
  EXPECT_EQ(submit(reply()), "E_NOT_FOUND");
  for (const auto clear : {&proto::DisputeOpen::clear_ground, &proto::DisputeOpen::clear_evidence}) {
    proto::Dispute body = dispute_open_body(contract, 1, 0);
    (body.mutable_open()->*clear)();
    EXPECT_EQ(submit(spec("buyer", kRecordDispute, body)), "E_FORMAT");
  }
}

TEST_F(Disputes, open_until_the_30th_day_after_acceptance) {
  settled();
  (void)chain.settle_whole("provider", "buyer", contract, 2, 400);
  go_to("2026-05-01T23:59:59+08:00");
  id = chain.made_by(open());
  chain.must(withdraw());
  go_to("2026-05-02");
  EXPECT_EQ(submit(open("provider")), "E_LATE");
}

TEST_F(Disputes, each_side_opens_one_and_can_withdraw_it) {
  accept();
  id = chain.made_by(open());
  EXPECT_EQ(submit(open("provider")), "E_DUPLICATE");
  EXPECT_EQ(submit(withdraw("provider")), "E_ROLE");
  chain.must(reply("buyer"));
  chain.must(withdraw());
  EXPECT_EQ(duties(dispute_key(id)), "");
  EXPECT_EQ(submit(withdraw()), "E_STATE");
  EXPECT_EQ(submit(open()), "E_DUPLICATE");
  id = chain.made_by(open("provider"));
  EXPECT_EQ(submit(withdraw("provider")), "E_POLICY") << "the buyer's window is running";
  chain.must(also_signed_by(withdraw("provider"), {"buyer"}));
  EXPECT_EQ(submit(settle(600)), "E_OK");
}

TEST_F(Disputes, one_side_cannot_use_up_the_replies_of_the_other) {
  hold();
  id = chain.made_by(open());
  for (int count = 1; count < 16; ++count) chain.must(reply("buyer"));
  EXPECT_EQ(submit(reply("buyer")), "E_LIMIT");
  EXPECT_EQ(submit(reply("arbitrator")), "E_ROLE");
  EXPECT_EQ(submit(reply()), "E_OK");
}

TEST_F(Disputes, stay_only_their_own_milestone) {
  hold();
  id = chain.made_by(open());
  EXPECT_EQ(submit(chain.release_spec("buyer", contract, 1)), "E_DISPUTED");
  chain.must(chain.start_spec("provider", contract, 1));
  proto::Delivery abandon;
  abandon.set_contract(id_text(contract));
  abandon.set_milestone(1);
  abandon.mutable_terminate();
  EXPECT_EQ(submit(chain.delivery_spec("provider", abandon)), "E_DISPUTED");
  const RecordSpec terminate = chain.terminate_spec({"buyer", "provider"}, contract);
  chain.must(terminate);
  EXPECT_EQ(status(2), proto::CONTRACT_STATUS_TERMINATED);
  EXPECT_EQ(submit(terminate), "E_DISPUTED");
  chain.must(rule(0));
  EXPECT_EQ(status(), proto::CONTRACT_STATUS_CLOSED);
  EXPECT_EQ(chain.available("buyer"), 1'000);
}

TEST_F(Disputes, a_silent_forum_stays_settlement_for_80_working_days) {
  accept();
  id = chain.made_by(open());
  go_to("2026-07-22T23:59:59+08:00");
  EXPECT_EQ(submit(settle(600)), "E_DISPUTED");
  EXPECT_FALSE(tasks_of(contract_key(contract)).tasks.at(0).permitted);
  go_to("2026-07-23");
  EXPECT_TRUE(tasks_of(contract_key(contract)).tasks.at(0).permitted);
  chain.must(settle(600));
  chain.must(rule(500));
  EXPECT_EQ(chain.available("provider"), 500);
}

TEST_F(Disputes, pin_the_hold_and_outlive_their_milestone) {
  hold();
  chain.must(chain.hold_spec("buyer", contract, 2, 400));
  id = chain.made_by(open("buyer", 0, 2));
  go_to("2026-09-01");
  EXPECT_EQ(chain.available("buyer"), 600) << "only the undisputed hold has expired";
  chain.must(chain.release_spec("buyer", contract, 2));
  proto::Contract body;
  body.mutable_amend()->set_contract(id_text(contract));
  *body.mutable_amend()->mutable_milestones() = chain.sign_body({}, {600}).sign().milestones();
  body.mutable_amend()->set_total_minor(600);
  chain.must(chain.sign_spec(body, "provider", "buyer"));
  EXPECT_EQ(submit(rule(1)), "E_AMOUNT");
  EXPECT_EQ(submit(rule(0)), "E_OK");
}

TEST_F(Disputes, a_regulator_of_the_exchange_replaces_a_late_forum) {
  hold();
  id = chain.made_by(open());
  admit_regional_regulator();
  go_to("2026-05-27T23:59:59+08:00");
  EXPECT_EQ(submit(rule(0, "regulator")), "E_TOO_SOON");
  EXPECT_TRUE(tasks_of(dispute_key(id)).tasks.empty());
  go_to("2026-05-28");
  EXPECT_EQ(tasks_of(dispute_key(id)).tasks.at(0).action, "rule_instead");
  for (const char* other : {"fujian", "exchange", "buyer"}) EXPECT_EQ(submit(rule(0, other)), "E_ROLE");
  EXPECT_EQ(submit(rule(0, "arbitrator.finance")), "E_POLICY");
  EXPECT_EQ(submit(rule(0, "regulator")), "E_OK");
}

TEST_F(Disputes, a_regulator_replaces_a_related_forum_at_once) {
  hold();
  set_parent("arbitrator", "provider");
  id = chain.made_by(open());
  EXPECT_EQ(duties(dispute_key(id)), "provider reply_dispute 2026-04-15 open");
  EXPECT_EQ(submit(rule(600)), "E_RELATED");
  EXPECT_EQ(submit(rule(0, "regulator")), "E_OK");
}

TEST_F(Disputes, a_forum_related_to_the_buyer_cannot_rule) {
  hold();
  set_parent("arbitrator", "buyer");
  id = chain.made_by(open());
  EXPECT_EQ(submit(rule(0)), "E_RELATED");
  EXPECT_EQ(submit(rule(0, "regulator")), "E_OK");
}

TEST_F(Disputes, proceed_despite_suspensions_and_a_freeze) {
  accept();
  chain.must(plain_freeze_spec(id_text(sale.product)));
  EXPECT_EQ(submit(agree(0)), "E_FROZEN");
  for (const char* name : {"buyer", "provider", "arbitrator"}) suspend(name);
  id = chain.made_by(open());
  EXPECT_EQ(submit(withdraw()), "E_ORG_SUSPENDED");
  chain.must(reply());
  EXPECT_EQ(submit(rule(0)), "E_ORG_SUSPENDED");
  chain.must(rule(0, "regulator"));
  EXPECT_EQ(chain.available("buyer"), 1'000);
}

TEST_F(Disputes, refund_an_exited_buyer_into_suspense) {
  settled();
  (void)chain.settle_whole("provider", "buyer", contract, 2, 400);
  id = chain.made_by(open());
  chain.must(spec("buyer", kOrg, exit_of(chain.oid("buyer")), {"exchange"}));
  chain.must(rule(100));
  EXPECT_EQ(chain.balance(AccountKind::kSuspense, "buyer"), 500);
}

TEST_F(Disputes, policies_restrict_concessions_but_not_pleadings) {
  settled();
  chain.must(policy_spec("buyer", {"record_type: 25 min_amount_minor: 600 finance_keys: 1"}));
  chain.must(policy_spec("provider", {"record_type: 25 finance_keys: 1"}));
  id = chain.made_by(open());
  EXPECT_EQ(submit(withdraw()), "E_POLICY");
  chain.must(reply());
  EXPECT_EQ(submit(also_signed_by(agree(500), {"provider.finance"})), "E_POLICY");
  chain.must(also_signed_by(agree(500), {"provider.finance", "buyer.finance"}));
  EXPECT_EQ(state().status(), proto::DISPUTE_STATUS_AGREED);
}

TEST_F(Disputes, three_parties_agree_on_a_price_without_one) {
  hold();
  EXPECT_EQ(submit(agree(500, {"provider"})), "E_POLICY");
  EXPECT_EQ(submit(agree(500, {"exchange"})), "E_POLICY");
  EXPECT_EQ(submit(agree(500)), "E_NOT_DELIVERED");
  chain.must(chain.start_spec("provider", contract, 1));
  id = chain.made_by(agree(500));
  EXPECT_EQ(duties(dispute_key(id)), "");
  go_to("2026-09-01");  // after the hold would have expired
  chain.must(settle(500));
  for (int time = 0; time < 2; ++time) chain.must(agree(300));
  EXPECT_EQ(chain.available("provider"), 300);
}

TEST_F(Disputes, ending_the_licence_starts_the_duty_to_erase) {
  contract = started_delivery(chain, sale, "buyer", 30);
  proto::Dispute body = dispute_rule_body(chain.made_by(open()), 0);
  body.mutable_rule()->set_end_licence(true);
  chain.must(spec("arbitrator", kRecordDispute, body));
  EXPECT_EQ(duties(licence_key(contract)), "buyer erase_after_licence 2026-05-01 open");
}

TEST_F(Disputes, a_recall_reopens_the_window_once) {
  settled();
  id = chain.made_by(open());
  chain.must(rule(600));
  go_to("2026-08-01");
  EXPECT_EQ(submit(reopen(id_text(chain.made_by(recall_spec(asset, false))))), "E_REF");
  EXPECT_EQ(submit(reopen(id_text(chain.made_by(plain_freeze_spec(id_text(sale.product)))))), "E_REF");
  const std::string old = id_text(chain.made_by(recall_spec(sale.product)));
  go_to("2026-09-01");
  EXPECT_EQ(submit(reopen(old)), "E_LATE");
  const std::string order = id_text(chain.made_by(recall_spec(asset)));
  EXPECT_EQ(submit(reopen(order, {}, "provider")), "E_ROLE");
  EXPECT_EQ(submit(reopen(order, id_text(asset))), "E_FORMAT");
  id = chain.made_by(reopen(order));
  chain.must(rule(100));
  EXPECT_EQ(chain.available("provider"), 100);
  EXPECT_EQ(submit(reopen(order)), "E_DUPLICATE");
}

TEST_F(Disputes, a_withdrawal_of_consent_after_delivery_reopens_the_window) {
  const OnSale personal = consented_sale(chain);
  const ShortId source = only_input(chain, personal);
  chain.must(consent_spec(source, 1));
  go_to("2026-06-01");
  contract = chain.signed_contract(personal, "provider", "buyer", {600, 400});
  settled();
  EXPECT_EQ(submit(reopen({}, id_text(source))), "E_REF");
  go_to("2026-08-01");
  chain.must(consent_spec(source, 1));
  EXPECT_EQ(submit(open()), "E_LATE");
  EXPECT_EQ(submit(reopen({}, "no id")), "E_REF");
  EXPECT_EQ(submit(reopen({}, id_text(source))), "E_OK");
}

TEST_F(Disputes, ordinary_claims_cannot_block_a_ruling) {
  const ShortId event = settled();
  chain.pay_out("provider", 600);
  for (int count = 0; count < kClaimsMax; ++count)
    chain.must(chain.exchange_refund_spec("provider", event, 1));
  id = chain.made_by(open());
  chain.must(rule(0));
  EXPECT_EQ(submit(waive(1, "provider")), "E_CLAWBACK");
  chain.must(waive(kClaimsMax + 1));
  EXPECT_EQ(chain.account("claw", "provider").claims_size(), 1);
  EXPECT_EQ(owed("provider"), 600 - kClaimsMax - 1);
}

TEST(DisputeClaims, fit_into_one_account) {
  proto::AccountState account;
  for (int count = 0; count < kRulingClaimsMax; ++count) {
    proto::Claim& claim = *account.add_claims();
    claim.set_creditor(std::string(kOidCharactersMax, '9'));
    claim.set_cause(id_text({}));
    claim.set_left_minor(INT64_MAX);
  }
  account.set_balance_minor(INT64_MAX);
  account.set_lines(UINT64_MAX);
  EXPECT_LE((Subject{SubjectKind::kAccount, {}, account.SerializeAsString()}).value().size(),
            kSubjectValueBytesMax);
}

TEST_F(Disputes, only_an_unfrozen_creditor_waives_its_claims) {
  settled();
  id = chain.made_by(open());
  chain.must(plain_freeze_spec(chain.oid("provider")));
  chain.must(rule(100));
  EXPECT_EQ(owed("provider"), 500) << "frozen money is not taken";
  EXPECT_EQ(submit(waive(1, "merchant")), "E_AMOUNT");
  EXPECT_EQ(submit(waive(1, "buyer.finance")), "E_POLICY");
  for (const int minor : {0, 501}) EXPECT_EQ(submit(waive(minor)), "E_AMOUNT");
  const ShortId freeze = chain.made_by(plain_freeze_spec(chain.oid("buyer")));
  EXPECT_EQ(submit(waive(500)), "E_FROZEN");
  chain.must(lifting_spec(freeze));
  const std::uint64_t items = chain.open_items("buyer");
  chain.must(waive(500));
  EXPECT_EQ(owed("provider"), 0);
  EXPECT_EQ(chain.open_items("buyer"), items - 1);
}

TEST_F(Disputes, a_reply_prevents_a_unilateral_withdrawal) {
  accept();
  id = chain.made_by(open());
  chain.must(reply());
  EXPECT_EQ(submit(withdraw()), "E_POLICY");
}

TEST_F(Disputes, a_ruling_on_a_released_hold_exhausts_nothing) {
  hold();
  id = chain.made_by(open());
  EXPECT_EQ(submit(rule(600)), "E_NOT_DELIVERED");
  go_to("2026-08-01");
  chain.must(chain.release_spec("buyer", contract, 1));
  chain.must(rule(0));
  hold();
  EXPECT_EQ(submit(open("provider", 600)), "E_OK");
}

TEST_F(Disputes, an_unpaid_instalment_lets_the_seller_contest_the_licence_once) {
  settled();
  id = chain.made_by(open());
  chain.must(rule(600));
  EXPECT_EQ(submit(open("provider", 600)), "E_DUPLICATE");
  go_to("2026-08-01");
  chain.must(chain.terminate_spec({"buyer"}, contract));
  id = chain.made_by(open("provider", 600));
  EXPECT_EQ(state().claimant(), chain.oid("provider"));
  chain.must(rule(600));
  EXPECT_EQ(submit(open("provider", 600)), "E_DUPLICATE");
}

TEST_F(Disputes, an_unpaid_licence_can_be_contested_for_30_days_after_it_expires) {
  settled();
  const Seconds expiry_s = chain.read<proto::LicenceState>(licence_key(contract))->terms().to_s();
  chain.set_time_ms(ledger_ms(expiry_s + 30 * kDay));
  EXPECT_EQ(submit(open("provider")), "E_OK");
}

TEST_F(Disputes, neither_the_forum_nor_its_subsidiary_acts_as_an_agent) {
  hold();
  chain.deliver("provider", contract, 1);
  set_parent("broker", "arbitrator");
  const auto reject_by = [&](const std::string& agent) {
    proto::MandateTerms terms = mandate_terms(chain, "buyer");
    terms.set_agent(chain.oid(agent));
    return submit(
        as_agent(chain, chain.made_by(mandate_spec(chain, terms)), chain.reject_spec("buyer", contract, 1)));
  };
  EXPECT_EQ(reject_by("arbitrator"), "E_DELEGATION");
  EXPECT_EQ(reject_by("broker"), "E_DELEGATION");
  EXPECT_EQ(reject_by("merchant"), "E_OK");
}

TEST_F(Disputes, an_interested_exchange_needs_a_regulator_or_a_ruling_to_reduce_a_price) {
  set_parent("provider", "exchange");
  hold();
  chain.deliver("provider", contract, 1);
  EXPECT_EQ(submit(agree(1)), "E_POLICY");
  chain.must(chain.accept_spec("buyer", contract, 1));
  EXPECT_EQ(submit(also_signed_by(settle(1), {"provider"})), "E_POLICY");
  EXPECT_EQ(submit(chain.terminate_spec({"buyer", "provider", "exchange"}, contract)), "E_POLICY");
  const RecordSpec refund = chain.exchange_refund_spec("provider", chain.made_by(settle(600)), 100);
  for (const RecordSpec& record : {refund, agree(400)}) {
    EXPECT_EQ(submit(record), "E_POLICY");
    EXPECT_EQ(submit(also_signed_by(record, {"regulator"})), "E_OK");
  }
  id = chain.made_by(open());
  EXPECT_EQ(submit(rule(1)), "E_OK");
}

TEST_F(Disputes, a_forum_that_shares_in_the_sale_cannot_rule) {
  const OnSale index = chain.put_on_sale("provider", "index", 600, all_to(chain.oid("arbitrator")));
  contract = chain.signed_contract(index, "provider", "buyer", {600});
  accept();
  id = chain.made_by(open());
  EXPECT_EQ(submit(rule(600)), "E_RELATED");
  EXPECT_EQ(submit(rule(0, "regulator")), "E_OK");
}

TEST_F(Disputes, a_forum_that_acquires_right_o_cannot_rule) {
  accept();
  id = chain.made_by(open());
  chain.must(chain.by_cdos(kRights, transfer_body(chain, sale.product, "provider", {{"arbitrator", 1}}, 1),
                           {"provider", "arbitrator", "registrar"}));
  EXPECT_EQ(submit(rule(600)), "E_RELATED");
}

TEST_F(Disputes, a_local_regulators_ruling_respects_a_national_freeze_of_the_seller) {
  admit_regional_regulator();
  proto::Proposal move;
  move.mutable_standing()->set_oid(chain.oid("exchange"));
  const auto exchange = *chain.read<proto::OrgState>(org_key(chain.oid("exchange")));
  *move.mutable_standing()->mutable_before()->mutable_kinds() = exchange.kinds();
  move.mutable_standing()->mutable_before()->set_registrar_code(exchange.registrar_code());
  *move.mutable_standing()->mutable_after() = move.standing().before();
  move.mutable_standing()->mutable_after()->set_region("350200");
  require_ok(chain.decide(move));
  accept();
  id = chain.made_by(open());
  chain.must(plain_freeze_spec(chain.oid("provider")));
  suspend("arbitrator");
  EXPECT_EQ(submit(rule(0, "fujian")), "E_TOO_SOON") << "it supervises neither side";
  chain.set_time_ms(ledger_ms(state().rule_by_s()));
  EXPECT_EQ(submit(rule(0, "fujian")), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(rule(0, "fujian"), {"regulator"})), "E_OK");
}

TEST_F(Disputes, an_offer_lapses_with_a_delivery_or_a_ruling) {
  hold();
  const RecordSpec before_delivery = drafted(agree(0));
  chain.deliver("provider", contract, 1);
  EXPECT_EQ(submit(before_delivery), "E_CONFLICT");
  id = chain.made_by(open());
  const RecordSpec before_ruling = drafted(agree(300));
  chain.must(rule(600));
  chain.must(settle(600));
  EXPECT_EQ(submit(before_ruling), "E_CONFLICT");
  EXPECT_EQ(submit(agree(300)), "E_OK");
}

TEST_F(Disputes, a_termination_lapses_when_the_buyer_answers_a_delivery) {
  for (const bool accepts : {false, true}) {
    contract = chain.signed_contract(sale, "provider", "buyer", {600, 400});
    hold();
    chain.deliver("provider", contract, 1);
    const auto termination = [&] {
      return chain.terminate_spec({"buyer", "provider", "exchange"}, contract);
    };
    const RecordSpec draft = drafted(termination());
    chain.must(accepts ? chain.accept_spec("buyer", contract, 1) : chain.reject_spec("buyer", contract, 1));
    EXPECT_EQ(submit(draft), "E_CONFLICT");
    EXPECT_EQ(submit(termination()), "E_OK");
  }
}

TEST_F(Disputes, a_termination_and_an_offer_lapse_when_delivery_starts) {
  hold();
  const RecordSpec termination = drafted(chain.terminate_spec({"buyer", "provider"}, contract));
  const RecordSpec offer = drafted(agree(0));
  chain.must(chain.start_spec("provider", contract, 1));
  EXPECT_EQ(submit(termination), "E_CONFLICT");
  EXPECT_EQ(submit(offer), "E_CONFLICT");
}

TEST_F(Disputes, a_signed_withdrawal_lapses_with_a_rejection_or_a_reply) {
  hold();
  chain.deliver("provider", contract, 1);
  id = chain.made_by(open());
  const auto signed_withdrawal = [&] {
    return drafted(spec("buyer", kRecordDispute, dispute_withdraw_body(id), {"provider"}));
  };
  const RecordSpec before_rejection = signed_withdrawal();
  chain.must(chain.reject_spec("buyer", contract, 1));
  EXPECT_EQ(submit(before_rejection), "E_CONFLICT");
  const RecordSpec before_reply = signed_withdrawal();
  chain.must(reply());
  EXPECT_EQ(submit(before_reply), "E_CONFLICT");
  EXPECT_EQ(submit(signed_withdrawal()), "E_OK");
}

TEST_F(Disputes, withdrawn_before_the_delivery_leave_the_forum_its_full_period) {
  hold();
  id = chain.made_by(open());
  chain.must(withdraw());
  go_to("2026-06-01");
  chain.must(chain.start_spec("provider", contract, 1));
  id = chain.made_by(open("provider", 600));
  EXPECT_EQ(submit(rule(0, "regulator")), "E_TOO_SOON");
}

TEST_F(Disputes, an_unpaid_licence_can_be_contested_after_a_full_refund) {
  chain.must(chain.exchange_refund_spec("provider", settled(), 600));
  go_to("2026-08-01");
  EXPECT_EQ(submit(open()), "E_NOT_FUNDED");
  id = chain.made_by(open("provider"));
  proto::Dispute ruling = dispute_rule_body(id, 0);
  ruling.mutable_rule()->set_end_licence(true);
  chain.must(spec("arbitrator", kRecordDispute, ruling));
  EXPECT_TRUE(state().licence_ended());
}

// A funded contract with "merchant", for a product whose source is in Fujian.
class InheritedRecall : public Disputes {
 protected:
  InheritedRecall() {
    admit_regional_regulator();
    proto::AssetRegister body = asset_body("Ferries");
    body.mutable_description()->set_region("350200");
    source = certified(chain, "merchant", body);
    OnSale derived{chain.made_by(chain.product_spec("merchant", source, "Timetable"))};
    chain.certify(derived.product, "merchant");
    derived.agreement = chain.agree("merchant", derived.product, all_to(chain.oid("merchant")));
    derived.listing = chain.made_by(chain.listing_spec("merchant", derived, 1'000));
    contract = chain.signed_contract(derived, "merchant", "buyer", {1'000});
    chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  }
  std::string reclaim() { return submit(chain.terminate_spec({"buyer"}, contract)); }

  ShortId source{};
};

TEST_F(InheritedRecall, leaves_the_seller_time_to_dispute_a_started_delivery) {
  chain.must(chain.start_spec("merchant", contract, 1));
  chain.must(recall_spec(source, true, "fujian"));
  EXPECT_EQ(reclaim(), "E_TOO_SOON");
  const proto::MilestoneState milestone = chain.milestone(contract, 1);
  const Seconds due_s = std::max(milestone.due_s(), milestone.cure_until_s());
  chain.set_time_ms(ledger_ms(due_s + kDay));
  EXPECT_EQ(reclaim(), "E_TOO_SOON");
  chain.set_time_ms(ledger_ms(due_s + 16 * kDay));
  EXPECT_EQ(reclaim(), "E_OK");
}

TEST_F(InheritedRecall, ends_a_rejected_delivery_only_with_a_regulator_of_the_seller) {
  chain.deliver("merchant", contract, 1);
  chain.must(chain.reject_spec("buyer", contract, 1));
  chain.must(recall_spec(source, true, "fujian"));
  EXPECT_EQ(reclaim(), "E_TOO_SOON");
  EXPECT_EQ(submit(chain.terminate_spec({"buyer", "regulator"}, contract)), "E_OK");
}

TEST_F(InheritedRecall, does_not_let_its_regulator_cancel_an_accepted_sale) {
  chain.deliver("merchant", contract, 1);
  chain.must(chain.accept_spec("buyer", contract, 1));
  chain.must(recall_spec(source, true, "fujian"));
  EXPECT_EQ(submit(chain.terminate_spec({"buyer", "fujian"}, contract)), "E_POLICY");
  EXPECT_EQ(submit(chain.terminate_spec({"buyer", "regulator"}, contract)), "E_OK");
}

TEST_F(Disputes, an_instalment_cancelled_by_a_ruling_is_unpaid) {
  settled();
  chain.must(chain.hold_spec("buyer", contract, 2, 400));
  id = chain.made_by(open("buyer", 0, 2));
  chain.must(rule(0));
  go_to("2026-08-01");
  EXPECT_EQ(submit(open("provider", 600)), "E_OK");
}

TEST_F(Disputes, a_milestone_closed_at_0_does_not_keep_an_unpaid_licence_active) {
  chain.must(chain.hold_spec("buyer", contract, 2, 400));
  id = chain.made_by(open("buyer", 0, 2));
  chain.must(rule(0));
  hold();
  chain.deliver("provider", contract, 1);
  chain.must(chain.reject_spec("buyer", contract, 1));
  go_to("2026-08-01");
  chain.must(chain.terminate_spec({"buyer"}, contract));
  EXPECT_EQ(chain.read<proto::LicenceState>(licence_key(contract))->status(),
            proto::LICENCE_STATUS_TERMINATED);
}

TEST_F(Disputes, the_exchange_does_not_terminate_as_the_sellers_agent) {
  accept();
  const auto terminate_by = [&](const std::string& agent) {
    proto::MandateTerms terms = mandate_terms(chain, "provider");
    terms.set_agent(chain.oid(agent));
    return submit(as_agent(chain, chain.made_by(mandate_spec(chain, terms)),
                           chain.terminate_spec({"provider"}, contract), {"buyer", "exchange"}));
  };
  EXPECT_EQ(terminate_by("exchange"), "E_DELEGATION");
  EXPECT_EQ(terminate_by("merchant"), "E_OK");
}

// The only milestone was delivered and rejected on 1 April.
class RejectedDelivery : public Disputes {
 protected:
  RejectedDelivery() {
    contract = chain.signed_contract(sale, "provider", "buyer", {1'000});
    chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
    chain.deliver("provider", contract, 1);
    chain.must(chain.reject_spec("buyer", contract, 1));
  }
  std::string reclaim() { return submit(chain.terminate_spec({"buyer"}, contract)); }
};

TEST_F(RejectedDelivery, leaves_the_seller_time_to_dispute_each_rejection) {
  go_to("2026-04-08T10:00:00+08:00");
  chain.must(chain.complete_spec("provider", contract, 1));
  go_to("2026-04-14");
  chain.must(chain.reject_spec("buyer", contract, 1));
  go_to("2026-04-29T23:59:59+08:00");
  EXPECT_EQ(reclaim(), "E_TOO_SOON");
  EXPECT_EQ(tasks_of(contract_key(contract)).tasks.at(0).actors, std::vector{chain.oid("provider")});
  go_to("2026-04-30");
  EXPECT_EQ(reclaim(), "E_OK");
}

TEST_F(RejectedDelivery, can_be_disputed_again_after_a_withdrawal) {
  id = chain.made_by(open("provider", 1'000));
  EXPECT_EQ(submit(withdraw("provider")), "E_POLICY");
  chain.must(chain.complete_spec("provider", contract, 1));
  chain.must(withdraw("provider"));
  chain.must(chain.reject_spec("buyer", contract, 1));
  id = chain.made_by(open("provider", 1'000));
  chain.must(rule(900));
  EXPECT_EQ(submit(open("provider", 1'000)), "E_DUPLICATE");
}

TEST_F(RejectedDelivery, keeps_its_hold_until_10_days_after_the_sellers_suspension) {
  suspend("provider");
  go_to("2026-06-01T10:00:00+08:00");
  EXPECT_EQ(reclaim(), "E_ORG_SUSPENDED");
  chain.must(spec("regulator", kOrg, reinstatement(chain.oid("provider"))));
  go_to("2026-06-11T23:59:59+08:00");
  EXPECT_EQ(reclaim(), "E_TOO_SOON");
  go_to("2026-06-12");
  EXPECT_EQ(reclaim(), "E_OK");
}

TEST_F(RejectedDelivery, reaches_the_regulator_despite_a_withdrawal_and_reopening) {
  id = chain.made_by(open());
  const Seconds rule_by_s = state().rule_by_s();
  chain.set_time_ms(ledger_ms(rule_by_s - 1));
  chain.must(also_signed_by(withdraw(), {"provider"}));
  id = chain.made_by(open());
  EXPECT_EQ(submit(rule(0, "regulator")), "E_TOO_SOON");
  chain.set_time_ms(ledger_ms(rule_by_s));
  EXPECT_EQ(submit(rule(0, "regulator")), "E_OK");
}

TEST_F(RejectedDelivery, ends_at_once_by_consent) {
  EXPECT_EQ(submit(chain.terminate_spec({"buyer", "provider"}, contract)), "E_OK");
}

TEST_F(RejectedDelivery, ends_at_once_after_a_recall) {
  chain.must(recall_spec(sale.product));
  EXPECT_EQ(reclaim(), "E_OK");
}

TEST_F(RejectedDelivery, keeps_its_hold_until_the_ruling) {
  id = chain.made_by(open());
  EXPECT_EQ(submit(withdraw()), "E_POLICY");
  go_to("2026-08-01");
  EXPECT_EQ(reclaim(), "E_DISPUTED");
  EXPECT_FALSE(tasks_of(dispute_key(id)).tasks.at(0).optional);
  chain.must(rule(1'000, "regulator"));
  EXPECT_EQ(submit(settle(1'000)), "E_OK");
}

class DisputesOfOldSales : public Disputes, public ::testing::WithParamInterface<std::uint32_t> {
 protected:
  DisputesOfOldSales() : Disputes(GetParam()) {}
};

TEST_P(DisputesOfOldSales, open_after_the_upgrade) {
  settled();
  EXPECT_NE(submit(open()), "E_OK");
  if (GetParam() == 1)
    chain.configure(
        with_rules(chain.ledger().members()->now, chain.signed_rules({"exchange", "bank", "regulator"})));
  chain.upgrade_to(3);
  id = chain.made_by(open());
  chain.must(rule(100));
  EXPECT_EQ(chain.available("provider"), 100);
}

INSTANTIATE_TEST_SUITE_P(SettledUnderRules, DisputesOfOldSales, ::testing::Values(1U, 2U),
                         ::testing::PrintToStringParamName());

}  // namespace
}  // namespace circula::ledger::testing
