#include "ledger/money/funds.h"

#include "crypto/try.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/money/deposit.h"
#include "ledger/money/fund_payout.h"
#include "ledger/money/payout_accounts.h"
#include "ledger/money/payout_bank.h"
#include "ledger/money/payout_limit.h"
#include "ledger/money/position.h"
#include "ledger/money/posting.h"
#include "ledger/state/task.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

Result<void> receive(Execution& execution, const proto::FundsIn& body) {
  const Venue venue{body.exchange(), body.currency()};
  if (auto good = check_amount(body.amount_minor(), "amount_minor"); !good) return good;
  if (auto bank = require_settlement_bank(execution, venue, body.amount_minor(), "exchange"); !bank)
    return bank;
  if (auto good = check_bank_reference(execution, body.bank_reference(), venue, "bank_reference"); !good)
    return good;
  if (auto may = check_depositor(execution, body.oid(), venue, body.guarantee_fund(), "oid"); !may)
    return may;
  if (body.value_date_s() > execution.time_s())
    return error(Code::E_TIME, "the value date must not be later than ledger time", "value_date_s");

  proto::DepositState deposit;
  deposit.set_oid(body.oid());
  deposit.set_exchange(body.exchange());
  deposit.set_currency(body.currency());
  deposit.set_amount_minor(body.amount_minor());
  *deposit.mutable_bank_reference() = body.bank_reference();
  deposit.set_guarantee_fund(body.guarantee_fund());
  Postings postings(execution, venue, proto::MONEY_CAUSE_FUNDS_IN, execution.new_id());
  if (!execution.rules().has(Feature::kDepositCorrections)) {
    const SubjectKey bank = account_key(AccountKind::kBank, venue.exchange, venue);
    const AccountKind owners = body.guarantee_fund() ? AccountKind::kFund : AccountKind::kAvailable;
    pay_in(postings, deposit, account_key(owners, body.oid(), venue), bank);
    take_bank_reference(execution, body.bank_reference(), venue, bank);
  } else {
    const SubjectKey key = deposit_key(execution.new_id());
    execution.change(key, kEffectDepositMade, deposit, deposit);
    pay_in(postings, deposit, key, key);
    take_bank_reference(execution, body.bank_reference(), venue, key);
  }
  return postings.commit();
}

// A repeat says what it repeats.
Result<void> check_payout_reference(Execution& execution, const SubjectKey& reference) {
  const auto taken = execution.read<proto::UniqueState>(reference);
  if (!taken) return {};
  const auto first = execution.read<proto::PayoutState>(taken->subject()).value_or(proto::PayoutState());
  UserMessage detail =
      UserMessage("{} already has this reference ({}, ordered at {})", shown_key(taken->subject()),
                  amount_text(first.amount_minor(), first.currency()), format_time(first.ordered_at_s()));
  if (first.status() == proto::PAYOUT_STATUS_RETURNED)
    detail = UserMessage("{}; that payout was returned, so retry with a new reference", detail);
  return error(Code::E_DUPLICATE, detail, "order.reference");
}

// A late return adds money, so only the bank that now holds the exchange's money can record it.
Result<void> require_reporting_bank(Execution& execution, const ShortId& id, const proto::PayoutState& payout,
                                    bool is_late_return, const std::string& field) {
  const Venue venue{payout.exchange(), payout.currency()};
  CIRCULA_TRY(const auto current, settlement_bank(execution, venue.exchange, venue.currency, field));
  CIRCULA_TRY(const std::string bank, responsible_bank(execution, id, payout, field));
  // A suspended bank can return payouts only after it has been replaced.
  if (execution.rules().has(Feature::kPayoutHandover) && execution.author_oid() == current.bank()) {
    CIRCULA_TRY(active_organisation(execution, current.bank(), "author"));
  }
  return require_bank(execution, is_late_return ? current.bank() : bank, venue, payout.amount_minor());
}

// The bank says how a payout ended.
Result<void> end(Execution& execution, const std::string& payout, const proto::DataDigest& reference,
                 proto::PayoutStatus status, const std::string& op) {
  if (payout.size() != ShortId::kSize)
    return error(Code::E_FORMAT, "the payout id must be 16 bytes", op + ".payout");
  const ShortId id = ShortId::from(crypto::as_bytes(payout));
  const SubjectKey key = payout_key(id);
  auto state = execution.read<proto::PayoutState>(key);
  if (!state) return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", key), op + ".payout");
  const Venue venue{state->exchange(), state->currency()};
  const bool paid = status == proto::PAYOUT_STATUS_PAID;
  const bool is_late_return =
      execution.rules().has(Feature::kLateReturns) && !paid && state->status() == proto::PAYOUT_STATUS_PAID;
  CIRCULA_TRY(require_reporting_bank(execution, id, *state, is_late_return, op + ".payout"));
  CIRCULA_TRY(check_bank_reference(execution, reference, venue, op + ".bank_reference"));
  if (state->status() != proto::PAYOUT_STATUS_ORDERED && !is_late_return)
    return error(Code::E_STATE, "the payout has already been paid or returned", op + ".payout");

  Postings postings(execution, venue,
                    paid ? proto::MONEY_CAUSE_PAYOUT_PAID : proto::MONEY_CAUSE_PAYOUT_RETURNED, id);
  if (paid) {
    postings.bank_pays(state->amount_minor(), key);
  } else if (execution.rules().has(Feature::kResidualPayouts) && state->payee() == venue.exchange &&
             execution.exists(fund_payout_key(id))) {
    postings.fund_receives(state->amount_minor(), key);
  } else {
    postings.credit(state->payee(), state->amount_minor(), key);
  }
  std::map<std::string, int> open_items;
  if (is_late_return) {  // ended_at_s remains the end of the time in transit, which closed months depend on
    postings.bank_receives(state->amount_minor(), key);
  } else {
    state->set_ended_at_s(execution.time_s());
    --open_items[state->payee()];
    discharge_payout_bank(execution, id, open_items);
    release_cash(execution, *state);
  }
  state->set_status(status);
  proto::PayoutEnded effect;
  effect.set_status(status);
  *effect.mutable_bank_reference() = reference;
  execution.change(key, kEffectPayoutEnded, effect, *state);
  take_bank_reference(execution, reference, venue, key);
  return postings.commit(std::move(open_items));
}

Result<void> apply_payout(Execution& execution, const proto::Payout& body) {
  switch (body.op_case()) {
    case proto::Payout::kOrder:
      return order_payout(execution, body.order());
    case proto::Payout::kPaid:
      return end(execution, body.paid().payout(), body.paid().bank_reference(), proto::PAYOUT_STATUS_PAID,
                 "paid");
    case proto::Payout::kReturned:
      return end(execution, body.returned().payout(), body.returned().bank_reference(),
                 proto::PAYOUT_STATUS_RETURNED, "returned");
    case proto::Payout::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

// Only the replaced bank knows that it has not paid, so a suspension must not silence it.
bool returns_payout(const proto::Payout& body) { return body.has_returned(); }

bool is_unpaid(const proto::PayoutState& payout) { return payout.status() == proto::PAYOUT_STATUS_ORDERED; }

void payout_tasks(Execution& execution, const proto::PayoutState& payout, TaskList& list) {
  const auto bank = responsible_bank(execution, list.id(), payout, {});
  if (!bank) return;
  if (!is_former_member(execution, *bank))
    return list.add(
        {.action = "pay", .actors = {*bank}, .permitted = check_confirmed_account(execution, payout)});
  if (const auto current = settlement_bank(execution, payout.exchange(), payout.currency(), {}))
    list.add({.action = "take_over", .actors = {current->bank()}});
}

// A new payout includes the payee's others of the last 24 hours.
SubjectStake payout_stake(Execution& execution, const SubjectKey& key) {
  const auto payout = execution.must_read<proto::PayoutState>(key);
  const bool is_new = key == payout_key(execution.new_id());
  const std::int64_t day_minor = is_new ? payouts_of_a_day(execution, payout.payee(), payout.currency()) : 0;
  return {{}, payout.currency(), std::max(payout.amount_minor(), day_minor), payout.exchange()};
}

constexpr RecordType kFundsRecords[] = {
    record_type<proto::FundsIn, receive>(18, 1, "FUNDS_IN"),
    record_type<proto::Payout, apply_payout, returns_payout>(29, 1, "PAYOUT", Feature::kPayoutHandover)
        .with(kByAmount),
};
constexpr EffectType kFundsEffects[] = {
    effect_type<proto::PayoutOrdered>(kEffectPayoutOrdered, "payout ordered"),
    effect_type<proto::PayoutEnded>(kEffectPayoutEnded, "payout ended"),
};
constexpr SubjectFields kFundsSubjects[] = {
    subject_fields<proto::PayoutState>(SubjectKind::kPayout, "payout/", payout_stake),
};

}  // namespace

const Family kFundsFamily = {"funds",
                             kFundsRecords,
                             kFundsEffects,
                             kFundsSubjects,
                             {},
                             {},
                             task_rule<proto::PayoutState, is_unpaid, payout_tasks>};

Result<void> order_payout(Execution& execution, const proto::PayoutOrder& body, const SubjectKey& reference) {
  const Venue venue{body.exchange(), body.currency()};
  if (auto good = check_amount(body.amount_minor(), "order.amount_minor"); !good) return good;
  if (auto good = check_data_digest(body.account(), "order.account"); !good) return good;
  CIRCULA_TRY(require_account(execution, body.payee(), venue, "order.payee"));
  if (auto signed_by = require_finance_for_order(execution, body); !signed_by) return signed_by;
  // Somebody must be able to pay it.
  CIRCULA_TRY(const auto bank,
              settlement_bank(execution, body.exchange(), body.currency(), "order.exchange"));
  if (!reference.empty()) {
    if (auto first = check_payout_reference(execution, reference); !first) return first;
  }
  if (execution.rules().has(Feature::kPayoutRequests)) {
    if (auto may = check_payout_account(execution, body); !may) return may;
  }
  Postings postings(execution, venue, proto::MONEY_CAUSE_PAYOUT, execution.new_id());
  if (const std::int64_t owed = postings.balance(AccountKind::kOwed, body.payee()); owed > 0) {
    return error(Code::E_CLAWBACK,
                 UserMessage("{} owes {} at this exchange", body.payee(), amount_text(owed, venue.currency)),
                 "order.payee");
  }
  const SubjectKey key = payout_key(execution.new_id());
  CIRCULA_TRY(
      take_or_name_move(execution, postings, body.payee(), body.amount_minor(), key, "order.amount_minor"));
  CIRCULA_TRY(check_guest_payout(execution, body));
  CIRCULA_TRY(reserve_cash(execution, body, "order.amount_minor"));

  auto open_items = open_payout(execution, body, bank.bank());
  if (execution.rules().has(Feature::kDailyPayoutThreshold)) count_order(execution, body);
  if (!reference.empty()) take_unique(execution, reference, key);
  return postings.commit(std::move(open_items));
}

std::map<std::string, int> open_payout(Execution& execution, const proto::PayoutOrder& order,
                                       const std::string& bank) {
  proto::PayoutState state;
  state.set_payee(order.payee());
  state.set_exchange(order.exchange());
  state.set_currency(order.currency());
  state.set_amount_minor(order.amount_minor());
  *state.mutable_account() = order.account();
  state.set_status(proto::PAYOUT_STATUS_ORDERED);
  state.set_ordered_at_s(execution.time_s());
  proto::PayoutOrdered effect;
  *effect.mutable_order() = order;
  execution.change(payout_key(execution.new_id()), kEffectPayoutOrdered, effect, state);
  std::map<std::string, int> open_items = {{order.payee(), 1}};
  assign_payout_bank(execution, execution.new_id(), bank, open_items);
  return open_items;
}

}  // namespace circula::ledger
