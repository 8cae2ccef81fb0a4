// I39 and I40: the audit does not take the program's word for what the bank corrects and how many keys order
// a payout. Here a program with planted faults executes the chain, and the audit with the same: every root
// agrees.
#include <gtest/gtest.h>

#include <algorithm>

#include "ledger/members/identity.h"
#include "ledger/money/deposit.h"
#include "ledger/money/funds.h"
#include "ledger/money/payout_request.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/record_numbers.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

// Gives the money to another one and takes it from nobody; or, for the reason "less", gives less than the
// record says.
Result<void> correct_wrongly(Execution& execution, const proto::DepositChange& body) {
  proto::DepositCorrection correction = body.correct();
  const SubjectKey key = deposit_key(short_id(correction.deposit()));
  auto state = execution.read<proto::DepositState>(key).value();
  const Venue venue{state.exchange(), state.currency()};
  Postings postings(execution, venue, proto::MONEY_CAUSE_FUNDS_IN, execution.new_id());
  if (correction.reason() == "less") {
    correction.set_amount_minor(correction.amount_minor() - 1);
    if (auto taken = postings.take_back(state.oid(), Postings::From::kAccount, state.amount_minor(),
                                        execution.author_oid(), key);
        !taken)
      return taken;
  }
  state.set_oid(correction.oid());
  state.set_amount_minor(correction.amount_minor());
  pay_in(postings, state, key, key);
  execution.change(key, kEffectDepositCorrected, correction, state);
  return postings.commit();
}

// Treats every return as a late one, so the books balance although money is created.
Result<void> return_unchecked(Execution& execution, const proto::PayoutReturned& body) {
  const SubjectKey key = payout_key(short_id(body.payout()));
  const auto payout = execution.read<proto::PayoutState>(key).value();
  Postings postings(execution, {payout.exchange(), payout.currency()}, proto::MONEY_CAUSE_PAYOUT_RETURNED,
                    execution.new_id());
  postings.bank_receives(payout.amount_minor(), key);
  postings.credit(payout.payee(), payout.amount_minor(), key);
  proto::PayoutEnded effect;
  effect.set_status(proto::PAYOUT_STATUS_RETURNED);
  execution.change(key, kEffectPayoutEnded, effect, payout);
  return postings.commit();
}

// Asks for no second key.
Result<void> order_with_one_key(Execution& execution, const proto::Payout& body) {
  if (body.has_returned()) return return_unchecked(execution, body.returned());
  if (body.has_paid()) return kFundsFamily.records[1].execute(execution, serialise_canonical(body));
  const proto::PayoutOrder& order = body.order();
  const SubjectKey key = payout_key(execution.new_id());
  Postings postings(execution, {order.exchange(), order.currency()}, proto::MONEY_CAUSE_PAYOUT,
                    execution.new_id());
  if (auto taken = postings.take(order.payee(), order.amount_minor(), key, "order"); !taken) return taken;
  const auto bank = settlement_bank(execution, order.exchange(), order.currency(), "order").value();
  return postings.commit(open_payout(execution, order, bank.bank()));
}

constexpr RecordType kWrongDeposits[] = {
    record_type<proto::DepositChange, correct_wrongly>(18, 2, "FUNDS_IN")};
const RuleBook& wrong_book() {
  static const Family deposits = {
      "deposit", kWrongDeposits, kDepositFamily.effects, kDepositFamily.subjects, {}};
  static const RecordType payouts[] = {kFundsFamily.records[0],
                                       record_type<proto::Payout, order_with_one_key>(29, 1, "PAYOUT")};
  static const Family funds = {"funds", payouts, kFundsFamily.effects, kFundsFamily.subjects, {}};
  const auto planted = [](std::uint32_t rules) {
    const auto honest = rule_book().find(rules)->families();
    std::vector<const Family*> all(honest.begin(), honest.end());
    std::ranges::replace(all, &kDepositFamily, &deposits);
    std::ranges::replace(all, &kFundsFamily, &funds);
    return all;
  };
  static const std::vector<const Family*> families_2 = planted(2), families_3 = planted(3);
  static const Rules rules_2(2, families_2), rules_3(3, families_3);
  static const Rules* const versions[] = {rule_book().find(1), &rules_2, &rules_3};
  static const RuleBook book(versions);
  return book;
}

class PlantedMoney : public ::testing::Test {
 protected:
  ShortId deposit(std::int64_t amount_minor) {
    return chain_.made_by(
        spec("bank.finance", kFundsIn, chain_.funds_body("buyer", amount_minor), {"bank.finance-2"}));
  }
  void correct(const ShortId& deposit, const std::string& reason) {
    proto::DepositChange body;
    body.mutable_correct()->set_deposit(id_text(deposit));
    body.mutable_correct()->set_oid(chain_.oid("provider"));
    body.mutable_correct()->set_amount_minor(500);
    body.mutable_correct()->set_reason(reason);
    RecordSpec record = spec("bank.finance", kFundsIn, body);
    record.version = 2;
    chain_.must(record);
  }
  // Their rules and texts, without the subjects.
  std::string findings() {
    const auto report = audit_of(chain_);
    if (!report) return report.error().detail.text();
    std::string out;
    for (const AuditFinding& one : report->findings.kept())
      out += (out.empty() ? "" : "; ") + one.rule + one.text.substr(one.text.find(' '));
    return out;
  }

  TradeChain chain_{TestChain::Options{.rules = 2, .book = &wrong_book()}};
};

TEST_F(PlantedMoney, is_found_when_a_correction_gives_and_does_not_take) {
  correct(deposit(500), "");
  EXPECT_EQ(findings(), "I39 does not match the money that was moved");
}

TEST_F(PlantedMoney, is_found_when_a_correction_is_not_what_the_bank_signed) {
  correct(deposit(500), "less");
  EXPECT_EQ(findings(), "I39 differs from its record");
}

TEST_F(PlantedMoney, is_found_when_a_paid_payout_is_returned_twice) {
  chain_.upgrade_to(3);
  (void)deposit(500);
  const ShortId payout = chain_.order_payout("buyer", 100);
  chain_.must(chain_.paid_spec(payout, "out"));
  chain_.must(chain_.returned_spec(payout, "back"));
  ASSERT_EQ(findings(), "");
  chain_.must(chain_.returned_spec(payout, "again"));
  EXPECT_EQ(findings(), "I06 was paid or returned twice, or for a different amount");
}

TEST_F(PlantedMoney, is_found_when_one_key_orders_more_than_the_limit_in_a_day) {
  (void)deposit(300'000'000);
  chain_.must(chain_.payout_spec("buyer", 99'000'000));
  chain_.advance_ms(kDayMs - 1);
  chain_.must(chain_.payout_spec("buyer", 1'000'000));
  ASSERT_EQ(findings(), "");
  chain_.advance_ms(1);
  chain_.must(chain_.payout_spec("buyer", 99'000'000));
  ASSERT_EQ(findings(), "") << "a day after the first";
  chain_.must(chain_.payout_spec("buyer", 1));
  EXPECT_EQ(findings(),
            "I40 was ordered with one key, though its payee had ordered more than 1,000,000.00 CNY within 24 "
            "hours");
}

}  // namespace
}  // namespace circula::ledger::testing
