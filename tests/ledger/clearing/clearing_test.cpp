// Record 30 CLEARING: guests, moves, cash, cycles and leaving; planted violations of I06 and I35.
#include <gmock/gmock.h>

#include "ledger/clearing/cycle.h"
#include "ledger/members/faults.h"
#include "ledger/money/deposit.pb.h"
#include "ledger/money/position.h"
#include "ledger/tasks.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/chain_terms.h"
#include "tests/ledger/clearing_records.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/institutions.h"
#include "tests/ledger/market_draw.h"
#include "tests/ledger/title_records.h"

namespace circula::ledger::testing {
namespace {

using ::testing::HasSubstr;

// "guest" is a member of kHome and has 10,000 there. Products are traded at kHost.
class BeforeClearing : public Institutions {
 protected:
  static constexpr const char *kHost = "exchange", *kHome = "exchange-2";

  BeforeClearing() {
    member("guest", kHome);
    deposit("guest", kHome, 10'000);
    chain_.upgrade_to(3);
  }
  void TearDown() override { EXPECT_EQ(findings_in(chain_), ""); }

  void wait_until(const char* time) {
    const std::uint64_t end_ms = ledger_ms(parse_time(time).value());
    while (chain_.time_ms() < end_ms) move_clock(std::min(end_ms - chain_.time_ms(), 40 * kDayMs));
  }
  void add_exchange(const std::string& name) {
    decided(chain_.admission(name, {proto::ORG_KIND_EXCHANGE}));
    decided(bank(name, "", "bank"), {name});
  }
  ShortId deposit(const std::string& owner, const std::string& exchange, std::int64_t amount) {
    proto::FundsIn body = chain_.funds_body(owner, amount);
    body.set_exchange(oid(exchange));
    return chain_.made_by(spec("bank.finance", kFundsIn, body));
  }
  RecordSpec correction(const ShortId& id, const std::string& owner, std::int64_t amount) {
    proto::DepositChange body;
    body.mutable_correct()->set_deposit(id_text(id));
    body.mutable_correct()->set_oid(oid(owner));
    body.mutable_correct()->set_amount_minor(amount);
    RecordSpec record = spec("bank.finance", kFundsIn, body);
    if (chain_.ledger().rules().has(Feature::kCosignedCorrections)) record.signers = {"exchange"};
    record.version = 2;
    return record;
  }
  OnSale on_sale(const std::string& seller = "provider") {
    return chain_.put_on_sale(seller, "Bus index", 4'000, all_to(oid(seller)));
  }
  RecordSpec order(const OnSale& sale) { return chain_.order_spec("guest", sale.listing, 4'000, 1, 1, kDay); }

  static RecordSpec join(const std::string& exchange, std::int64_t limit = 500'000'000) {
    return spec(exchange, kRecordClearing, clearing_join_body(limit), {"bank"});
  }
  static RecordSpec leave(const std::string& exchange) {
    return spec(exchange, kRecordClearing, clearing_leave_body());
  }
  static RecordSpec cut(const std::string& by = kHost) {
    return spec(by + ".finance", kRecordClearing, clearing_cut_body());
  }
  RecordSpec move(const std::string& from, const std::string& to, std::int64_t amount,
                  const std::string& by = "guest") {
    return spec(by + ".finance", kRecordClearing, clearing_move_body(oid(from), oid(to), amount));
  }
  RecordSpec paid(const ShortId& id, int n = 0, const std::string& by = "bank") {
    return spec(by + ".finance", kRecordClearing,
                clearing_paid_body(id, cycle(id).payments(n), std::to_string(++references_)));
  }
  RecordSpec received(const ShortId& id, int n = 0, const std::string& by = "bank") {
    return spec(by + ".finance", kRecordClearing,
                clearing_received_body(id, cycle(id).payments(n), std::to_string(++references_)));
  }

  proto::CycleState cycle(const ShortId& id) { return chain_.read<proto::CycleState>(cycle_key(id)).value(); }
  std::int64_t position(const std::string& exchange) {
    return chain_.read<proto::PositionState>(position_key(oid(exchange), "CNY")).value().position_minor();
  }
  std::int64_t at_bank(const std::string& exchange) {
    return chain_.balance(AccountKind::kBank, exchange, exchange);
  }
  std::string pending(const SubjectKey& key) {
    const auto read = [this](const SubjectKey& subject) { return chain_.ledger().subject(subject); };
    const auto found = find_tasks(chain_.genesis(), read, chain_.time_ms(), std::span(&key, 1), {}).value();
    std::string text;
    for (const Task& task : found.front().tasks)
      text += fmt::format("{} {};", task.action, chain_.name_of(task.actors.at(0)));
    for (const Duty& duty : found.front().duties) {
      const char* status = duty.is_overdue(chain_.time_ms()) ? " overdue" : "";
      text += fmt::format("{} {}{};", duty.action, chain_.name_of(duty.owed_by),
                          duty.done_s >= duty.due_s ? " late" : status);
    }
    return text;
  }

 private:
  int references_ = 0;
};

class Clearing : public BeforeClearing {
 protected:
  Clearing() {
    must(join(kHost));
    must(join(kHome));
  }
};

TEST(ClearingRecord, requires_rules_3) {
  TestChain chain({.rules = 2});
  EXPECT_EQ(chain.submit(spec("exchange", kRecordClearing, clearing_join_body(1), {"bank"})).code,
            Code::E_TYPE);
}

TEST_F(BeforeClearing, an_exchange_joins_with_its_bank) {
  EXPECT_EQ(submit(spec(kHost, kRecordClearing, proto::Clearing())), "E_FORMAT");
  EXPECT_EQ(submit(join(kHost, -1)), "E_AMOUNT");
  EXPECT_EQ(submit(join(kHost, INT64_MAX)), "E_AMOUNT");
  EXPECT_EQ(submit(join("buyer")), "E_ROLE");
  EXPECT_EQ(submit(join("exchange.finance")), "E_POLICY");
  proto::Clearing body = clearing_join_body(1);
  EXPECT_EQ(submit(spec(kHost, kRecordClearing, body)), "E_POLICY");
  body.mutable_join()->set_currency("CHF");
  EXPECT_EQ(submit(spec(kHost, kRecordClearing, body, {"bank"})), "E_BANK");
  EXPECT_EQ(submit(cut()), "E_CROSS_EXCHANGE");
  EXPECT_EQ(submit(leave(kHost)), "E_CROSS_EXCHANGE");
}

TEST_F(BeforeClearing, a_guest_needs_both_exchanges_to_join) {
  const OnSale sale = on_sale();
  for (const char* missing : {kHome, kHost}) {
    EXPECT_THAT(chain_.submit(order(sale)).detail, HasSubstr(oid(missing) + " does not take part"));
    EXPECT_EQ(submit(move(kHome, kHost, 1)), "E_CROSS_EXCHANGE");
    EXPECT_EQ(submit(chain_.payout_spec("guest", 1)), "E_CROSS_EXCHANGE");
    must(join(missing));
  }
  EXPECT_EQ(submit(order(sale)), "E_OK");
}

TEST_F(BeforeClearing, an_earlier_payout_is_not_counted_but_cannot_overdraw_the_bank) {
  deposit("buyer", kHost, 500);
  const ShortId earlier = chain_.order_payout("buyer", 500);
  move_clock(1'000);
  must(join(kHost));
  must(join(kHome));
  deposit("buyer", kHome, 500);
  must(move(kHome, kHost, 500, "buyer"));
  chain_.pay_out("buyer", 500);
  EXPECT_EQ(submit(chain_.paid_spec(earlier, "T-1")), "E_FUNDS");
  must(received(chain_.made_by(cut())));
  EXPECT_EQ(submit(chain_.paid_spec(earlier, "T-1")), "E_OK");
}

// A move lets a balance exceed the bank account, which otherwise keeps room for every hold.
TEST_F(Clearing, an_expired_hold_that_would_overflow_the_balance_is_pinned) {
  const ShortId contract = chain_.signed_contract(on_sale(), "provider", "buyer", {4'000});
  for (int count = 0; count < 1'000; ++count) chain_.fund("buyer", kAmountMax);
  must(chain_.hold_spec("buyer", contract, 1, 4'000));
  deposit("buyer", kHome, 1);
  must(move(kHome, kHost, 1, "buyer"));
  const auto hold = [&] { return chain_.read<proto::HoldState>(hold_key(contract, 1)).value(); };
  const std::int64_t available = chain_.available("buyer");

  wait_until(format_time(hold().expires_s() + 1).c_str());
  EXPECT_EQ(hold().status(), proto::HOLD_STATUS_LIVE);
  EXPECT_TRUE(hold().pinned());
  EXPECT_EQ(chain_.milestone(contract, 1).status(), proto::CONTRACT_STATUS_FUNDED);
  EXPECT_EQ(chain_.available("buyer"), available);

  EXPECT_EQ(submit(chain_.release_spec("buyer", contract, 1)), "E_AMOUNT");
  chain_.pay_out("buyer", 1);
  EXPECT_EQ(submit(chain_.release_spec("buyer", contract, 1)), "E_OK");
  EXPECT_EQ(chain_.available("buyer"), 1'000 * kAmountMax);
  EXPECT_FALSE(chain_.ledger().subject(faults_key()).value());
}

TEST_F(Clearing, nets_the_worked_example_into_3_payments) {
  const std::string a = kHost, b = kHome, c = "c", d = "d";
  for (const std::string& name : {c, d}) {
    add_exchange(name);
    must(join(name));
  }
  for (const auto& [from, to, amount] : {std::tuple(a, b, 120'000'00),
                                         {b, a, 45'000'50},
                                         {a, c, 30'000'00},
                                         {c, d, 80'000'00},
                                         {d, b, 15'250'25},
                                         {d, a, 5'000'00}}) {
    deposit("buyer", from, amount);
    must(move(from, to, amount, "buyer"));
  }
  EXPECT_THAT((std::vector{position(a), position(b), position(c), position(d)}),
              ::testing::ElementsAre(-99'999'50, 90'249'75, -50'000'00, 59'749'75));
  const ShortId id = chain_.made_by(cut());
  const proto::CycleState state = cycle(id);
  std::vector<std::tuple<std::string, std::string, std::int64_t>> payments;
  for (const proto::CyclePayment& one : state.payments())
    payments.emplace_back(chain_.name_of(one.from()), chain_.name_of(one.to()), one.amount_minor());
  ASSERT_EQ(payments, (decltype(payments){{a, b, 90'249'75}, {c, d, 50'000'00}, {a, d, 9'749'75}}));

  proto::CyclePayment to_d;
  to_d.set_to(oid(d));
  EXPECT_EQ(submit(spec("bank.finance", kRecordClearing, clearing_paid_body(id, to_d, "T-7"))), "E_REF");
  for (int n = 0; n < 3; ++n) {
    must(paid(id, n));
    must(received(id, n));
  }
  for (const std::string& name : {a, b, c, d}) {
    EXPECT_EQ(position(name), 0);
    EXPECT_EQ(chain_.check_books(name), "");
  }
  EXPECT_EQ(pending(cycle_key(id)), "");
}

TEST(Netting, clears_n_positions_with_fewer_than_n_payments) {
  Draw draw(1);
  for (int round = 0; round < 500; ++round) {
    std::map<std::string, std::int64_t> positions;
    for (int moves = 0; moves <= round; ++moves) {
      const std::int64_t amount = draw.below(1 + round);
      positions[std::to_string(draw.below(64))] -= amount;
      positions[std::to_string(draw.below(64))] += amount;
    }
    const auto payments = net_positions(positions);
    ASSERT_LT(payments.size(), positions.size());
    for (const proto::CyclePayment& payment : payments) {
      ASSERT_LE(positions[payment.from()] += payment.amount_minor(), 0);
      ASSERT_GE(positions[payment.to()] -= payment.amount_minor(), 0);
    }
    ASSERT_THAT(positions, ::testing::Each(::testing::Pair(::testing::_, 0)));
  }
  const auto tied = net_positions({{"a", 5}, {"b", -5}, {"c", -5}, {"d", 5}});
  EXPECT_EQ(tied.at(0).from() + tied.at(0).to(), "ba");
}

TEST_F(Clearing, takes_64_exchanges_and_frees_a_place_after_the_cut) {
  for (int n = 3; n <= kClearingParticipantsMax; ++n) {
    const std::string name = "exchange-" + std::to_string(n);
    add_exchange(name);
    must(join(name));
    must(move(kHome, name, n));
  }
  must(move(kHome, kHost, 1));
  add_exchange("last");
  must(leave(kHost));
  EXPECT_EQ(submit(join("last")), "E_LIMIT");
  EXPECT_EQ(cycle(chain_.made_by(cut())).payments_size(), 63);
  EXPECT_EQ(submit(join("last")), "E_OK");
}

TEST_F(Clearing, lets_a_guest_buy_with_money_from_home) {
  const ShortId contract = chain_.signed_contract(on_sale(), "provider", "guest", {4'000});
  must(move(kHome, kHost, 1'000));
  const Error refused = chain_.submit(chain_.hold_spec("guest", contract, 1, 4'000));
  EXPECT_EQ(refused.code, Code::E_FUNDS);
  EXPECT_THAT(refused.detail,
              HasSubstr("30.00 CNY with `clearing move --from " + oid(kHome) + " --to " + oid(kHost)));
  must(move(kHome, kHost, 3'000));
  (void)chain_.settle_whole("provider", "guest", contract, 1, 4'000);

  EXPECT_THAT(chain_.submit(chain_.payout_spec("provider", 1)).detail, HasSubstr("too little cash"));
  const ShortId id = chain_.made_by(cut());
  must(paid(id));
  EXPECT_EQ(submit(chain_.payout_spec("provider", 1)), "E_FUNDS");
  must(received(id));
  chain_.pay_out("provider", 4'000);
  EXPECT_EQ(at_bank(kHost), 0);
  EXPECT_EQ(at_bank(kHome), 6'000);
}

TEST_F(Clearing, lets_a_guest_sell_and_repays_its_debts_from_a_move) {
  deposit("buyer", kHost, 4'000);
  const ShortId contract = chain_.signed_contract(on_sale("guest"), "guest", "buyer", {4'000});
  const ShortId event = chain_.settle_whole("guest", "buyer", contract, 1, 4'000);
  must(move(kHost, kHome, 4'000));
  must(chain_.exchange_refund_spec("guest", event, 1'000));
  EXPECT_EQ(submit(move(kHost, kHome, 1)), "E_CLAWBACK");
  must(move(kHome, kHost, 1'200));
  EXPECT_EQ(chain_.available("buyer"), 1'000);
  EXPECT_EQ(chain_.available("guest"), 200);
}

TEST_F(Clearing, refuses_invalid_moves) {
  EXPECT_EQ(submit(move(kHome, kHost, 0)), "E_AMOUNT");
  EXPECT_EQ(submit(move(kHome, kHome, 1)), "E_REF");
  EXPECT_EQ(submit(move(kHome, kHost, 10'001)), "E_FUNDS");
  EXPECT_EQ(submit(spec("guest", kRecordClearing, clearing_move_body(oid(kHome), oid(kHost), 1))),
            "E_POLICY");

  must(policy_spec("guest", {"record_type: 30 min_amount_minor: 5000 cdo_keys: 1"}));
  EXPECT_EQ(submit(move(kHome, kHost, 5'000)), "E_POLICY");
  must(also_signed_by(move(kHome, kHost, 5'000), {"guest.cdo"}));
  must(move(kHome, kHost, 4'999));

  const ShortId freeze = chain_.made_by(plain_freeze_spec(oid("guest")));
  EXPECT_EQ(submit(move(kHost, kHome, 1)), "E_FROZEN");
  must(lifting_spec(freeze));
  must(spec("regulator", kOrg, suspension(oid(kHost))));
  EXPECT_EQ(submit(move(kHome, kHost, 1)), "E_ORG_SUSPENDED");
  EXPECT_EQ(submit(move(kHost, kHome, 1)), "E_ORG_SUSPENDED");
  EXPECT_EQ(submit(leave(kHost)), "E_OK");
}

TEST_F(Clearing, counts_payments_against_the_limit_until_they_are_received) {
  must(join(kHost, 1'000));
  must(move(kHome, kHost, 600));
  const ShortId id = chain_.made_by(cut());
  must(paid(id));
  EXPECT_EQ(submit(move(kHome, kHost, 401)), "E_LIMIT");
  must(move(kHome, kHost, 400));
  must(received(id));
  must(move(kHome, kHost, 600));

  must(join(kHome, 0));
  EXPECT_EQ(submit(move(kHost, kHome, 1'001)), "E_LIMIT");
  EXPECT_EQ(submit(move(kHost, kHome, 1'000)), "E_OK");
}

TEST_F(Clearing, keeps_cash_for_pending_payouts_and_debts) {
  const ShortId paid_in = deposit("buyer", kHost, 1'000);
  must(move(kHome, kHost, 5'000));
  const ShortId id = chain_.made_by(cut());
  const ShortId payout = chain_.order_payout("guest", 300);
  EXPECT_EQ(submit(move(kHost, kHome, 701)), "E_FUNDS");
  must(move(kHost, kHome, 600));
  EXPECT_EQ(submit(chain_.payout_spec("buyer", 101)), "E_FUNDS");
  move_clock(3 * kDayMs);
  must(cut());
  EXPECT_EQ(submit(chain_.payout_spec("buyer", 101)), "E_FUNDS");
  must(chain_.returned_spec(payout, "returned"));
  chain_.pay_out("guest", 350);

  // The reversal exceeds the bank account, but the credit to the correct owner makes up for it.
  EXPECT_EQ(submit(correction(paid_in, "provider", 950)), "E_OK");
  EXPECT_EQ(submit(chain_.payout_spec("provider", 1)), "E_FUNDS");
  must(received(id));
  EXPECT_EQ(submit(chain_.payout_spec("provider", 950)), "E_OK");
}

TEST_F(Clearing, withholds_a_guests_moved_money_until_the_cut_even_if_its_home_leaves) {
  deposit("buyer", kHost, 1'000);
  must(move(kHome, kHost, 1'000));
  const Error refused = chain_.submit(chain_.payout_spec("guest", 500));
  EXPECT_EQ(refused.code, Code::E_CROSS_EXCHANGE);
  EXPECT_THAT(refused.detail, HasSubstr("--from " + oid(kHost) + " --to " + oid(kHome)));
  EXPECT_EQ(submit(chain_.payout_spec("buyer", 500)), "E_OK");
  must(leave(kHome));
  EXPECT_THAT(chain_.submit(chain_.payout_spec("guest", 500)).detail, HasSubstr("clearing cut"));
  must(cut());
  EXPECT_EQ(submit(chain_.payout_spec("guest", 500)), "E_OK");
}

TEST_F(Clearing, follows_the_working_days_around_national_day) {
  wait_until("2026-09-30T16:00:00+08:00");
  load_official_calendar(chain_);
  const SubjectKey creditor = position_key(oid(kHost), "CNY");
  EXPECT_EQ(submit(cut()), "E_STATE");
  must(move(kHome, kHost, 100));
  const ShortId id = chain_.made_by(cut());
  must(move(kHome, kHost, 100));
  wait_until("2026-10-07T23:59:59+08:00");
  EXPECT_EQ(submit(cut(kHome)), "E_TOO_SOON");
  EXPECT_EQ(pending(creditor), "");
  wait_until("2026-10-08");
  EXPECT_EQ(pending(creditor), "cut_cycle exchange;");
  must(cut());

  wait_until("2026-10-09T23:59:59+08:00");
  EXPECT_EQ(pending(cycle_key(id)), "pay_clearing bank;");
  must(move(kHome, kHost, 100));
  wait_until("2026-10-10");
  EXPECT_EQ(pending(cycle_key(id)), "pay_clearing bank overdue;");
  EXPECT_EQ(submit(move(kHome, kHost, 1)), "E_LIMIT");
  must(move(kHost, kHome, 1));
  must(paid(id));
  EXPECT_EQ(pending(cycle_key(id)), "receive_clearing bank;pay_clearing bank late;");
  EXPECT_EQ(submit(move(kHome, kHost, 1)), "E_OK");

  set_term(chain_, "clearing_working_days", 5);
  EXPECT_EQ(day_key(cycle(chain_.made_by(cut())).pay_by_s() - 1), "2026-10-16");
}

TEST_F(Clearing, takes_each_report_once_from_the_current_bank) {
  must(move(kHome, kHost, 100));
  const ShortId id = chain_.made_by(cut());
  const auto report = [&](const char* key, const ShortId& of, std::int64_t amount, const char* reference) {
    proto::CyclePayment payment;
    payment.set_amount_minor(amount);
    return submit(spec(key, kRecordClearing, clearing_paid_body(of, payment, reference)));
  };
  EXPECT_EQ(report("bank.finance", {}, 100, "T-7"), "E_NOT_FOUND");
  EXPECT_EQ(report("bank", id, 100, "T-7"), "E_POLICY");
  EXPECT_EQ(report("bank.finance", id, 99, "T-7"), "E_AMOUNT");
  EXPECT_EQ(report("bank.finance", id, 100, "transfer 1"), "E_BANK_REF");  // the guest's deposit

  decided(chain_.admission("bank-2", {proto::ORG_KIND_BANK}));
  decided(bank(kHome, "bank", "bank-2"), {"bank-2"});
  move_clock(2'000);
  EXPECT_EQ(pending(cycle_key(id)), "pay_clearing bank-2;");
  EXPECT_EQ(submit(paid(id)), "E_BANK");
  EXPECT_EQ(submit(received(id, 0, "bank-2")), "E_BANK");
  must(received(id));
  EXPECT_EQ(report("bank-2.finance", id, 0, "T-7"), "E_OK");
  EXPECT_EQ(submit(received(id)), "E_STATE");
  EXPECT_EQ(submit(paid(id, 0, "bank-2")), "E_STATE");
}

TEST_F(Clearing, stops_new_deals_but_not_signed_ones_when_either_exchange_leaves) {
  const OnSale sale = on_sale();
  for (const char* leaving : {kHost, kHome}) {
    const ShortId contract = chain_.signed_contract(sale, "provider", "guest", {4'000});
    const ShortId accepted = chain_.ordered(sale, "guest");
    must(leave(leaving));
    EXPECT_EQ(submit(order(sale)), "E_CROSS_EXCHANGE");
    EXPECT_EQ(submit(chain_.sign_spec(chain_.sign_body(accepted, {4'000}), "provider", "guest")),
              "E_CROSS_EXCHANGE");
    EXPECT_EQ(submit(move(kHome, kHost, 1)), "E_CROSS_EXCHANGE");
    deposit("guest", kHost, 4'001);
    (void)chain_.settle_whole("provider", "guest", contract, 1, 4'000);
    EXPECT_EQ(submit(chain_.payout_spec("guest", 1)), "E_OK");
    must(join(leaving));
  }
}

TEST_F(Clearing, delays_an_exchanges_release_until_it_has_settled) {
  add_exchange("successor");
  const auto refusal = [&] {
    return decide(release(kHost, "successor"), {kHost, "successor"}).detail.text();
  };
  member("local", kHost);
  deposit("local", kHost, 700);
  must(move(kHost, kHome, 700, "local"));
  EXPECT_EQ(submit(spec("local", kOrg, exit_of(oid("local")), {kHost})), "E_OPEN_ITEMS");
  must(leave(kHost));
  EXPECT_THAT(refusal(), HasSubstr("clearing position"));
  const ShortId id = chain_.made_by(cut());
  EXPECT_THAT(refusal(), HasSubstr("clearing position"));
  must(paid(id));
  EXPECT_EQ(refusal(), "");

  // Its member's account elsewhere stays open, although the successor has not joined.
  must(received(id));
  deposit("local", kHome, 1);
}

TEST_F(Clearing, releases_a_creditor_that_has_replaced_a_defaulted_payment) {
  must(move(kHome, kHost, 700));
  const ShortId id = chain_.made_by(cut());
  move_clock(10 * kDayMs);
  EXPECT_EQ(submit(chain_.payout_spec("guest", 700)), "E_FUNDS");
  must(received(id));
  chain_.pay_out("guest", 700);
  decided(release(kHost, kHome));
}

TEST_F(Clearing, releases_an_exchange_that_refuses_to_leave) {
  decided(release(kHost, kHome));
  EXPECT_EQ(submit(move(kHome, kHost, 1)), "E_CROSS_EXCHANGE");
}

TEST_F(Clearing, excludes_a_replaced_exchange_even_after_its_reinstatement) {
  const OnSale sale = on_sale();
  must(move(kHome, kHost, 100));
  must(spec("regulator", kOrg, suspension(oid(kHost))));
  proto::Listing delist;
  delist.mutable_delist()->set_listing(id_text(sale.listing));
  EXPECT_EQ(submit(spec(kHome, kListing, delist)), "E_NO_RIGHT");
  proto::Proposal handover = standing(kHost, {}, "", kHome);
  *handover.mutable_standing()->mutable_after() = handover.standing().before();
  decided(handover);
  must(spec("regulator", kOrg, reinstatement(oid(kHost))));
  EXPECT_EQ(submit(move(kHome, kHost, 1)), "E_CROSS_EXCHANGE");
  EXPECT_EQ(submit(join(kHost)), "E_STATE");
  EXPECT_EQ(submit(order(sale)), "E_STATE");
  const proto::Org newcomer = registration(chain_, "newcomer", test_oid(777));
  EXPECT_EQ(submit(spec(kHost, kOrg, newcomer)), "E_STATE");
  EXPECT_EQ(submit(spec(kHome, kOrg, newcomer)), "E_OK");
  const auto adoption = adoption_body(chain_, "Ferries", "SJ3512026070001", "provider");
  EXPECT_EQ(submit(title_spec(kHost, kCertify, 2, adoption, {"provider.cdo"})), "E_STATE");
  EXPECT_EQ(submit(title_spec(kHome, kCertify, 2, adoption, {"provider.cdo"})), "E_OK");
  EXPECT_EQ(submit(spec(kHome, kListing, delist)), "E_OK");
  must(received(chain_.made_by(cut(kHome))));
  chain_.pay_out("guest", 100);
}

TEST_F(Clearing, withholds_no_more_than_the_position_and_only_after_the_guests_own_move) {
  deposit("guest", kHost, 5'000);
  deposit("buyer", kHome, 100);
  must(move(kHome, kHost, 100, "buyer"));
  chain_.pay_out("guest", 5'000);
  deposit("guest", kHost, 5'000);
  must(move(kHome, kHost, 1));
  EXPECT_EQ(submit(chain_.payout_spec("guest", 4'900)), "E_OK");
  EXPECT_EQ(submit(chain_.payout_spec("guest", 1)), "E_CROSS_EXCHANGE");
}

TEST_F(Clearing, lets_a_late_exchange_neither_become_a_creditor_nor_rejoin) {
  deposit("buyer", kHost, 800);
  must(move(kHome, kHost, 2'100));
  const ShortId id = chain_.made_by(cut());
  move_clock(10 * kDayMs);
  EXPECT_EQ(submit(move(kHost, kHome, 800, "buyer")), "E_LIMIT");
  must(leave(kHome));
  EXPECT_EQ(submit(join(kHome)), "E_LIMIT");
  must(paid(id));
  must(join(kHome));
  EXPECT_EQ(submit(move(kHost, kHome, 800, "buyer")), "E_OK");
}

TEST_F(Clearing, lets_the_bank_advance_the_cash_that_a_correction_lacks) {
  const ShortId mistaken = deposit("provider", kHost, 9'000);
  deposit("buyer", kHome, 100);
  must(move(kHome, kHost, 100, "buyer"));
  chain_.pay_out("buyer", 100);
  must(correction(mistaken, "provider", 9));
  EXPECT_EQ(chain_.available("provider"), 9);
  EXPECT_EQ(chain_.available("bank"), 91);
  EXPECT_EQ(at_bank(kHost), 0);
  must(received(chain_.made_by(cut())));
  chain_.pay_out("bank", 91);
}

TEST_F(Clearing, does_not_disclose_the_number_of_open_items_in_a_refused_exit) {
  EXPECT_EQ(chain_.submit(spec("guest", kOrg, exit_of(oid("guest")), {kHome})).detail,
            "the organisation still has open rights or deals");
}

// exchange owes exchange-2 100.
class PlantedClearing : public ::testing::Test {
 protected:
  PlantedClearing() {
    for (const char* name : {"exchange", "exchange-2"})
      chain.must(spec(name, kRecordClearing, clearing_join_body(100), {"bank"}));
    chain.fund("buyer", 100);
    chain.must(spec("buyer.finance", kRecordClearing,
                    clearing_move_body(debtor.exchange, chain.oid("exchange-2"), 100)));
    EXPECT_EQ(chain.findings(), "");
  }

  PlantedChain chain{proto::PROFILE_REHEARSAL, 3};
  const Venue debtor{chain.oid("exchange"), "CNY"};
};

TEST_F(PlantedClearing, forgets_a_position) {
  chain.plant([this](Execution& execution) { write_position(execution, debtor, {}); });
  EXPECT_THAT(chain.findings(), ::testing::AllOf(HasSubstr("I06"), HasSubstr("I35"),
                                                 HasSubstr("does not follow from the moves")));
}

TEST_F(PlantedClearing, cuts_a_wrong_payment) {
  chain.plant([this](Execution& execution) {
    proto::CycleState cycle;
    cycle.set_currency("CNY");
    *cycle.add_payments() = net_positions({{debtor.exchange, -99}, {chain.oid("exchange-2"), 99}}).at(0);
    execution.change(cycle_key(execution.new_id()), kEffectCycleCut, cycle, cycle);
  });
  EXPECT_THAT(chain.findings(), HasSubstr("do not follow the netting rule"));
}

TEST_F(PlantedClearing, pays_twice) {
  const ShortId id = chain.made_by(spec("exchange", kRecordClearing, clearing_cut_body()));
  chain.must(spec("bank.finance", kRecordClearing, clearing_paid_body(id, {}, "T-7")));
  chain.plant([this, id](Execution& execution) {
    proto::CyclePaymentReported again;
    again.set_from(debtor.exchange);
    again.set_to(chain.oid("exchange-2"));
    again.set_amount_minor(100);
    execution.change(cycle_key(id), kEffectCyclePaid, again,
                     *execution.read<proto::CycleState>(cycle_key(id)));
  });
  EXPECT_THAT(chain.findings(), HasSubstr("no outstanding payment"));
}

}  // namespace
}  // namespace circula::ledger::testing
