#include "ledger/clearing/cycle.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/members/terms.h"
#include "ledger/money/position.h"
#include "ledger/money/settlement_banks.h"
#include "ledger/state/parameters.h"
#include "ledger/state/task.h"
#include "ledger/values/amount_text.h"

namespace circula::ledger {
namespace {

// REQUIRES: the exchange has joined, and therefore has a bank.
std::string clearing_bank(Execution& execution, const std::string& exchange, const std::string& currency) {
  return must(settlement_bank(execution, exchange, currency, {})).bank();
}

// --- cut

Result<void> check_cut_interval(Execution& execution, const proto::ClearingState& clearing) {
  if (clearing.cut_at_s() == 0) return {};
  const Seconds next_s =
      work_calendar(execution.parameters()).deadline(clearing.cut_at_s(), 1) - kSecondsPerDay;
  if (execution.time_s() >= next_s) return {};
  return error(Code::E_TOO_SOON,
               UserMessage("only one cycle can be cut per working day; retry on {}", day_key(next_s)),
               "cut.currency");
}

void close_position(Execution& execution, const Venue& venue, Seconds due_s) {
  proto::PositionState position = position_of(execution, venue);
  if (position.position_minor() > 0) {
    position.set_receivable_minor(position.receivable_minor() + position.position_minor());
  } else {
    auto& payables = *position.mutable_payables();
    const auto found = std::ranges::find(payables, due_s, &proto::ClearingDebt::pay_by_s);
    proto::ClearingDebt& debt = found == payables.end() ? *payables.Add() : *found;
    debt.set_pay_by_s(due_s);
    debt.set_amount_minor(debt.amount_minor() - position.position_minor());
  }
  position.clear_position_minor();
  write_position(execution, venue, position);
}

// --- paid and received

struct PaymentSide {
  const char* operation;
  std::uint16_t effect;
  const std::string& (proto::CyclePayment::*exchange)() const;
  std::int64_t (proto::CyclePayment::*reported_at_s)() const;
  void (proto::CyclePayment::*set_reported_at_s)(std::int64_t);
};
constexpr PaymentSide kDebtorSide = {"paid", kEffectCyclePaid, &proto::CyclePayment::from,
                                     &proto::CyclePayment::paid_at_s, &proto::CyclePayment::set_paid_at_s};
constexpr PaymentSide kCreditorSide = {"received", kEffectCycleReceived, &proto::CyclePayment::to,
                                       &proto::CyclePayment::received_at_s,
                                       &proto::CyclePayment::set_received_at_s};

// Searches only the author's own payments, so that a refusal discloses nothing about the others.
Result<proto::CyclePayment*> find_own_payment(Execution& execution, proto::CycleState& cycle,
                                              const proto::ClearingReport& body, const PaymentSide& side) {
  std::vector<proto::CyclePayment*> found;
  for (proto::CyclePayment& payment : *cycle.mutable_payments()) {
    if ((body.from().empty() || body.from() == payment.from()) &&
        (body.to().empty() || body.to() == payment.to()) &&
        clearing_bank(execution, (payment.*side.exchange)(), cycle.currency()) == execution.author_oid())
      found.push_back(&payment);
  }
  if (found.empty())
    return error(Code::E_BANK,
                 "the cycle has no such payment for this bank; the debtor's settlement bank records `paid`, "
                 "and the creditor's records `received`",
                 side.operation);
  if (found.size() > 1)
    return error(Code::E_REF,
                 "several of the bank's payments match; specify both the debtor and the creditor",
                 side.operation);
  return found.front();
}

struct ReportedPayment {
  ShortId cycle;
  Venue venue;  // of the reporting bank
  std::int64_t amount_minor;
  Seconds due_s;
};

Result<ReportedPayment> report_payment(Execution& execution, const proto::ClearingReport& body,
                                       const PaymentSide& side) {
  const std::string operation = side.operation;
  CIRCULA_TRY(auto cycle, execution.find_object<proto::CycleState>(body.cycle(), operation + ".cycle"));
  CIRCULA_TRY(auto* const payment, find_own_payment(execution, cycle, body, side));
  const Venue venue{(payment->*side.exchange)(), cycle.currency()};
  CIRCULA_TRY(require_finance(execution, execution.author_oid(), payment->amount_minor(), "author"));
  if ((payment->*side.reported_at_s)() != 0)
    return error(Code::E_STATE, "the bank has already recorded this payment", operation);
  if (body.amount_minor() != 0 && body.amount_minor() != payment->amount_minor())
    return error(Code::E_AMOUNT,
                 UserMessage("the payment must be made in full: {}",
                             amount_text(payment->amount_minor(), cycle.currency())),
                 operation + ".amount_minor");
  CIRCULA_TRY(check_bank_reference(execution, body.bank_reference(), venue, operation + ".bank_reference"));

  (payment->*side.set_reported_at_s)(execution.time_s());
  proto::CyclePaymentReported effect;
  effect.set_from(payment->from());
  effect.set_to(payment->to());
  effect.set_currency(cycle.currency());
  effect.set_amount_minor(payment->amount_minor());
  *effect.mutable_bank_reference() = body.bank_reference();
  const ShortId id = short_id(body.cycle());
  execution.change(cycle_key(id), side.effect, effect, cycle);
  take_bank_reference(execution, body.bank_reference(), venue, cycle_key(id));
  return ReportedPayment{id, venue, payment->amount_minor(), cycle.pay_by_s()};
}

// --- tasks and duties

bool is_open_cycle(const proto::CycleState& cycle) {
  return std::ranges::any_of(cycle.payments(), [](const proto::CyclePayment& payment) {
    return payment.paid_at_s() == 0 || payment.received_at_s() == 0;
  });
}

void add_receipt_tasks(Execution& execution, const proto::CycleState& cycle, TaskList& list) {
  int number = 0;
  for (const proto::CyclePayment& payment : cycle.payments()) {
    ++number;
    if (payment.paid_at_s() == 0 || payment.received_at_s() != 0) continue;
    list.add({.action = "receive_clearing",
              .actors = {clearing_bank(execution, payment.to(), cycle.currency())},
              .scope = {{"payment", std::to_string(number)}}});
  }
}

// Every member's task list examines the subjects that have no fixed obligor, so a cycle that was paid on time drops out.
Obligor debtors_banks(const proto::CycleState& cycle) {
  const auto is_punctual = [&](const proto::CyclePayment& payment) {
    return payment.paid_at_s() != 0 && payment.paid_at_s() < cycle.pay_by_s();
  };
  return std::ranges::all_of(cycle.payments(), is_punctual) ? Obligor() : std::string();
}

void add_payment_duties(Execution& execution, const proto::CycleState& cycle, TaskList& list) {
  const proto::BankAppointments appointments = bank_appointments(execution);
  int number = 0;
  for (const proto::CyclePayment& payment : cycle.payments()) {
    const bool is_paid = payment.paid_at_s() != 0;
    const std::string bank = clearing_bank(execution, payment.from(), cycle.currency());
    list.duties.push_back({.action = "pay_clearing",
                           .owed_by = is_paid ? bank_at(appointments, {payment.from(), cycle.currency()},
                                                        bank, payment.paid_at_s())
                                              : bank,
                           .owed_to = payment.to(),
                           .occasion = std::to_string(++number),
                           .due_s = cycle.pay_by_s(),
                           .done_s = payment.paid_at_s(),
                           .evidence = is_paid ? list.key : SubjectKey()});
  }
}

bool is_creditor_position(const proto::PositionState& position) { return position.position_minor() > 0; }

// The key is position/<exchange>/<currency>.
void add_cut_task(Execution& execution, const proto::PositionState& /*position*/, TaskList& list) {
  const std::size_t first = list.key.find('/') + 1, last = list.key.rfind('/');
  if (check_cut_interval(execution, clearing_of(execution, list.key.substr(last + 1))))
    list.add({.action = "cut_cycle", .actors = {list.key.substr(first, last - first)}});
}

}  // namespace

std::vector<proto::CyclePayment> net_positions(std::map<std::string, std::int64_t> positions) {
  const auto amount_of = [](const auto& position) { return position.second; };
  std::vector<proto::CyclePayment> payments;
  while (!positions.empty()) {
    const auto debtor = std::ranges::min_element(positions, {}, amount_of);
    const auto creditor = std::ranges::max_element(positions, {}, amount_of);
    const std::int64_t amount = std::min(-debtor->second, creditor->second);
    if (amount <= 0) break;
    debtor->second += amount;
    creditor->second -= amount;
    proto::CyclePayment& payment = payments.emplace_back();
    payment.set_from(debtor->first);
    payment.set_to(creditor->first);
    payment.set_amount_minor(amount);
  }
  return payments;
}

Result<void> cut_cycle(Execution& execution, const proto::ClearingCut& body) {
  const std::string& author = execution.author_oid();
  proto::ClearingState clearing = clearing_of(execution, body.currency());
  if (participant_status(clearing, author) != proto::PARTICIPANT_STATUS_LEAVING) {
    CIRCULA_TRY(check_participates(clearing, {author, body.currency()}, "author"));
  }
  CIRCULA_TRY(execution.require(author, kBusiness, "author"));
  CIRCULA_TRY(check_cut_interval(execution, clearing));
  const SubjectKey key = cycle_key(execution.new_id());
  if (execution.exists(key)) return error(Code::E_DUPLICATE, UserMessage("{} already exists", key));

  std::map<std::string, std::int64_t> positions;
  for (proto::ClearingParticipant& participant : *clearing.mutable_participants()) {
    if (participant.status() == proto::PARTICIPANT_STATUS_LEFT) continue;
    if (participant.status() == proto::PARTICIPANT_STATUS_LEAVING)
      participant.set_status(proto::PARTICIPANT_STATUS_LEFT);
    const auto amount = position_of(execution, {participant.exchange(), body.currency()}).position_minor();
    if (amount != 0) positions[participant.exchange()] = amount;
  }
  if (positions.empty())
    return error(Code::E_STATE, "all positions are 0, so there is nothing to clear", "cut.currency");

  proto::CycleState cycle;
  cycle.set_currency(body.currency());
  cycle.set_cut_by(author);
  cycle.set_cut_at_s(execution.time_s());
  cycle.set_pay_by_s(work_calendar(execution.parameters())
                         .deadline(execution.time_s(), chain_terms(execution).clearing_working_days()));
  for (proto::CyclePayment& payment : net_positions(positions)) *cycle.add_payments() = std::move(payment);
  execution.change(key, kEffectCycleCut, cycle, cycle);
  for (const auto& [exchange, amount] : positions)
    close_position(execution, {exchange, body.currency()}, cycle.pay_by_s());
  clearing.set_cut_at_s(execution.time_s());
  execution.change(clearing_key(body.currency()), kEffectParticipants, clearing, clearing);
  return {};
}

Result<void> record_cycle_paid(Execution& execution, const proto::ClearingReport& body) {
  CIRCULA_TRY(const auto payment, report_payment(execution, body, kDebtorSide));
  proto::PositionState position = position_of(execution, payment.venue);
  auto& payables = *position.mutable_payables();
  const auto debt = std::ranges::find(payables, payment.due_s, &proto::ClearingDebt::pay_by_s);
  assume(debt != payables.end(), "an unpaid payment is part of a payable");
  debt->set_amount_minor(debt->amount_minor() - payment.amount_minor);
  if (debt->amount_minor() == 0) payables.erase(debt);
  write_position(execution, payment.venue, position);
  Postings postings(execution, payment.venue, proto::MONEY_CAUSE_UNSPECIFIED, payment.cycle);
  postings.bank_pays(payment.amount_minor, cycle_key(payment.cycle));
  return postings.commit();
}

Result<void> record_cycle_received(Execution& execution, const proto::ClearingReport& body) {
  CIRCULA_TRY(const auto payment, report_payment(execution, body, kCreditorSide));
  proto::PositionState position = position_of(execution, payment.venue);
  position.set_receivable_minor(position.receivable_minor() - payment.amount_minor);
  write_position(execution, payment.venue, position);
  Postings postings(execution, payment.venue, proto::MONEY_CAUSE_UNSPECIFIED, payment.cycle);
  postings.bank_receives(payment.amount_minor, cycle_key(payment.cycle));
  return postings.commit();
}

void clearing_tasks(TaskList& list) {
  task_rule<proto::CycleState, is_open_cycle, add_receipt_tasks>(list);
  duty_rule<proto::CycleState, debtors_banks, add_payment_duties>(list);
  task_rule<proto::PositionState, is_creditor_position, add_cut_task>(list);
}

}  // namespace circula::ledger
