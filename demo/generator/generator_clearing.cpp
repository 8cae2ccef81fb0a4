#include "demo/generator/generator_clearing.h"

#include <algorithm>

#include "demo/generator/generator_trade.h"
#include "ledger/clearing/cycle.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

constexpr std::int64_t kClearingFromDay = 196, kLastCutDay = 371;  // Fridays
constexpr std::int64_t kClearingLimitMinor = 250'000'000'000;      // at scale 1

void join_all_exchanges(GeneratorYearPlan& year) {
  proto::Clearing body;
  body.mutable_join()->set_currency("CNY");
  body.mutable_join()->set_limit_minor(static_cast<std::int64_t>(year.scaled(kClearingLimitMinor)));
  for (const GeneratedOrganisation* exchange : all_of_kind(year.world, proto::ORG_KIND_EXCHANGE)) {
    year.diary.write(ledger::kRecordClearing, body,
                     {&exchange->officer(), &settlement_bank(year.world, *exchange).officer()});
    year.positions[exchange->oid] = 0;
  }
}

void deposit_and_move(GeneratorYearPlan& year, const GeneratedOrganisation& owner,
                      const GeneratedOrganisation& from, const GeneratedOrganisation& to,
                      std::int64_t amount_minor) {
  pay_in(year, owner, from, amount_minor);
  proto::Clearing body;
  body.mutable_move()->set_from(from.oid);
  body.mutable_move()->set_to(to.oid);
  body.mutable_move()->set_currency("CNY");
  body.mutable_move()->set_amount_minor(amount_minor);
  year.diary.write(ledger::kRecordClearing, body, {&owner.finance(), &owner.finance_2()});
  year.truth.accounts[{owner.oid, from.oid}] -= amount_minor;
  year.truth.accounts[{owner.oid, to.oid}] += amount_minor;
  year.positions[from.oid] -= amount_minor;
  year.positions[to.oid] += amount_minor;
}

void make_clearing_payment(GeneratorYearPlan& year, const ledger::ShortId& cycle,
                           const proto::CyclePayment& payment) {
  const std::string reference =
      "clearing transfer " + std::to_string(++year.truth.counts["clearing_payments"]);
  for (const bool pays : {true, false}) {
    proto::Clearing body;
    proto::ClearingReport& report = *(pays ? body.mutable_paid() : body.mutable_received());
    report.set_cycle(bytes_of(cycle));
    report.set_from(payment.from());
    report.set_to(payment.to());
    report.set_amount_minor(payment.amount_minor());
    *report.mutable_bank_reference() = generated_digest(reference);
    const std::string& exchange = pays ? payment.from() : payment.to();
    const GeneratedOrganisation& bank = settlement_bank(year.world, *find_oid(year.world, exchange));
    year.diary.write(ledger::kRecordClearing, body, {&bank.finance(), &bank.finance_2()});
    year.truth.banks[exchange] += pays ? -payment.amount_minor() : payment.amount_minor();
  }
}

// A move is cleared within 10 days, which is before its deal settles, so no payout waits for cash.
void cut_weekly_cycle(GeneratorYearPlan& year, bool is_last) {
  const std::vector<proto::CyclePayment> payments = ledger::net_positions(year.positions);
  if (payments.empty()) return;
  for (auto& [exchange, position] : year.positions) position = 0;
  proto::Clearing body;
  body.mutable_cut()->set_currency("CNY");
  const ledger::ShortId cycle = object_of(year.diary.write(
      ledger::kRecordClearing, body, {&find_oid(year.world, payments.front().to())->finance()}));
  if (is_last) return;
  for (const proto::CyclePayment& payment : payments)
    year.days_later(3, [&year, cycle, payment] { make_clearing_payment(year, cycle, payment); });
}

void move_for_last_cycle(GeneratorYearPlan& year) {
  const auto exchanges = all_of_kind(year.world, proto::ORG_KIND_EXCHANGE);
  const GeneratedOrganisation& buyer = *all_of_kind(year.world, proto::ORG_KIND_BUYER).back();
  deposit_and_move(year, buyer, *exchanges[0], *exchanges[1], 12'000'000);
  deposit_and_move(year, buyer, *exchanges[1], *exchanges[2], 3'000'000);
}

}  // namespace

void plan_clearing(GeneratorYearPlan& year) {
  if (all_of_kind(year.world, proto::ORG_KIND_EXCHANGE).size() < 3) return;
  year.at_day(kClearingFromDay, [&year] { join_all_exchanges(year); });
  year.at_day(kLastCutDay - 1, [&year] { move_for_last_cycle(year); });
  for (std::int64_t day = kClearingFromDay; day <= kLastCutDay; day += 7)
    year.at_day(day, [&year, day] { cut_weekly_cycle(year, day == kLastCutDay); });
}

const GeneratedOrganisation& guest_instead_of(GeneratorYearPlan& year, const GeneratedOrganisation& buyer) {
  if (year.positions.empty() || buyer.admitted_by.empty()) return buyer;
  auto guests = all_of_kind(year.world, proto::ORG_KIND_BUYER);
  std::erase_if(guests, [&](const GeneratedOrganisation* other) {
    return other->admitted_by.empty() || other->admitted_by == buyer.admitted_by;
  });
  return guests.empty() ? buyer : *guests[year.truth.counts["guest_deals"]++ % guests.size()];
}

void fund_from_home(GeneratorYearPlan& year, const GeneratedOrganisation& buyer,
                    const GeneratedOrganisation& exchange, std::int64_t amount_minor) {
  if (buyer.admitted_by.empty() || buyer.admitted_by == exchange.oid)
    return pay_in(year, buyer, exchange, amount_minor);
  deposit_and_move(year, buyer, *find_oid(year.world, buyer.admitted_by), exchange, amount_minor);
}

}  // namespace circula::cli
