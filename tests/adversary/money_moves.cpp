// FUNDS_IN and PAYOUT.
#include "ledger/money/account.pb.h"
#include "ledger/money/deposit.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/money/payout_recovery.pb.h"
#include "ledger/money/payout_request.pb.h"
#include "tests/adversary/move.h"

namespace circula::ledger::testing {
namespace {

template <class Operation>
void name_venue(Turn& t, Operation& op) {
  op.set_exchange(t.exchange());
  op.set_currency(t.currency());
}

// All of the balance, or any amount.
std::int64_t amount_from(Turn& t, const char* account, const std::string& owner,
                         const std::string& exchange) {
  if (t.one_in(2)) return t.amount();
  const auto state = t.read<proto::AccountState>(account_key(account, owner, exchange, t.currency()));
  return std::min(state.balance_minor(), kAmountMax);
}

void funds_deposit(Turn& t, proto::FundsIn& body) {
  name_venue(t, body);
  t.signer(t.bank_of(body.exchange()));
  body.set_guarantee_fund(t.one_in(8));
  const std::string buyer = t.read<proto::LicenceState>("licence", t.world.pick("licence")).licensee();
  body.set_oid(buyer.empty() || t.one_in(4) ? t.trader() : buyer);
  if (body.guarantee_fund()) body.set_oid(body.exchange());
  body.set_amount_minor(t.one_of({1'000'000, 9'000'000, 9'000'000}));
  if (t.world.dimensions.limits && t.one_in(10)) body.set_amount_minor(kAmountMax);
  *body.mutable_bank_reference() = t.new_digest();
  body.set_value_date_s(t.in_days(0));
}

void funds_correct(Turn& t, proto::DepositCorrection& op) {
  t.signer(t.bank_of(t.read<proto::DepositState>("deposit", t.id).exchange()));
  op.set_deposit(t.id);
  if (t.one_in(3)) return;
  op.set_oid(t.cheats() ? t.attempt.signers.front() : t.trader());
  op.set_amount_minor(t.amount());
}

template <class Operation>
void name_account(Turn& t, Operation& op) {
  name_venue(t, op);
  op.set_payee(t.signer(t.one_in(4) ? t.anybody() : t.trader()));
  *op.mutable_account() = data_digest(op.payee(), true);
}

template <class Operation>
void payout_order(Turn& t, Operation& op) {
  name_account(t, op);
  op.set_amount_minor(amount_from(t, "avail", op.payee(), op.exchange()));
  if constexpr (requires { op.reference(); }) *op.mutable_reference() = t.new_digest();
}

template <class Operation>
void payout_end(Turn& t, Operation& op) {
  t.signer(t.named({"bank", "bank-2"}));
  op.set_payout(t.id);
  *op.mutable_bank_reference() = t.new_digest();
}

void account_register(Turn& t, proto::PayoutAccountRegistration& op) {
  name_account(t, op);
  op.set_bank_name("Bank");
  op.set_last_four("1234");
}

void account_confirm(Turn& t, proto::PayoutAccountConfirmation& op) {
  name_account(t, op);
  t.attempt.signers = {t.bank_of(op.exchange())};
}

void payout_take_over(Turn& t, proto::PayoutTakeOver& op) {
  t.signer(t.bank_of(t.read<proto::PayoutState>("payout", t.id).exchange()));
  op.set_payout(t.id);
  op.set_approver(t.signer(t.named({"bank", "bank-2", "regulator"})));
}

void payout_residual(Turn& t, proto::ResidualPayout& op) {
  name_venue(t, op);
  t.signer(op.exchange());
  op.set_approver(t.signer(t.regulator()));
  op.set_guarantee_fund(t.one_in(3));
  op.set_payee(op.guarantee_fund() ? op.exchange() : t.anybody());
  op.set_amount_minor(amount_from(t, op.guarantee_fund() ? "fund" : "susp", op.payee(), op.exchange()));
  *op.mutable_account() = t.new_digest();
}

void debts_repay(Turn& t, proto::DebtRepayment& op) {
  name_venue(t, op);
  op.set_oid(t.signer(t.trader()));
}

}  // namespace

Moves money_moves() {
  return {
      {"FUNDS_IN 1", "", 4, funds_deposit},
      {"FUNDS_IN 2 correct", "deposit", 2, funds_correct},
      {"PAYOUT 1 order", "", 2, payout_order<proto::PayoutOrder>},
      {"PAYOUT 1 paid", "payout", 2, payout_end<proto::PayoutPaid>},
      {"PAYOUT 1 returned", "payout", 2, payout_end<proto::PayoutReturned>},
      {"PAYOUT 2 order", "", 2, payout_order<proto::ReferencedPayoutOrder>},
      {"PAYOUT 2 register", "", 2, account_register},
      {"PAYOUT 2 confirm", "", 2, account_confirm},
      {"PAYOUT 2 withdraw", "", 1, name_account<proto::PayoutAccountWithdrawal>},
      {"PAYOUT 3 take_over", "payout", 4, payout_take_over},
      {"PAYOUT 3 residual", "", 2, payout_residual},
      {"PAYOUT 3 repay", "", 2, debts_repay},
  };
}

}  // namespace circula::ledger::testing
