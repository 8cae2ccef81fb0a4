#include "ledger/money/payout_request.h"

#include "crypto/hash.h"
#include "ledger/format/data_digest.h"
#include "ledger/money/account.h"
#include "ledger/money/funds.h"
#include "ledger/money/payout_accounts.h"
#include "ledger/state/task.h"

namespace circula::ledger {
namespace {

// Payees choose references for themselves, so each has its own.
SubjectKey reference_key(const proto::ReferencedPayoutOrder& body) {
  crypto::Sha256 hash;
  hash.update(body.payee()).update("/").update(body.reference().digest());
  return unique_key("payout-reference", hash.finish());
}

Result<void> order(Execution& execution, const proto::ReferencedPayoutOrder& body) {
  if (auto good = check_data_digest(body.reference(), "order.reference"); !good) return good;
  proto::PayoutOrder order;
  order.set_payee(body.payee());
  order.set_exchange(body.exchange());
  order.set_currency(body.currency());
  order.set_amount_minor(body.amount_minor());
  *order.mutable_account() = body.account();
  return order_payout(execution, order, reference_key(body));
}

Result<void> apply_payout_request(Execution& execution, const proto::PayoutRequest& body) {
  switch (body.op_case()) {
    case proto::PayoutRequest::kOrder:
      return order(execution, body.order());
    case proto::PayoutRequest::kRegister:
      return register_payout_account(execution, body.register_());
    case proto::PayoutRequest::kConfirm:
      return confirm_payout_account(execution, body.confirm());
    case proto::PayoutRequest::kWithdraw:
      return withdraw_payout_account(execution, body.withdraw());
    case proto::PayoutRequest::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

bool awaits_confirmation(const proto::PayoutAccountsState& state) {
  return std::ranges::count(state.accounts(), proto::PAYOUT_ACCOUNT_STATUS_REGISTERED,
                            &proto::PayoutAccount::status) != 0;
}

void add_confirmation_task(Execution& execution, const proto::PayoutAccountsState& /*state*/,
                           TaskList& list) {
  const std::string currency = list.key.substr(list.key.rfind('/') + 1);
  const std::size_t payee = list.key.find('/') + 1;
  const std::string exchange = account_stake(execution, list.key).exchange;
  if (const auto bank = settlement_bank(execution, exchange, currency, {}))
    list.add({.action = "confirm_account",
              .actors = {bank->bank()},
              .waiting = {list.key.substr(payee, list.key.find('@') - payee), exchange}});
}

constexpr RecordType kPayoutRequestRecords[] = {
    record_type<proto::PayoutRequest, apply_payout_request>(29, 2, "PAYOUT"),
};
constexpr EffectType kPayoutRequestEffects[] = {
    effect_type<proto::PayoutAccountChanged>(kEffectPayoutAccountChanged, "payout account changed"),
    effect_type<proto::PayoutSumsState>(kEffectPayoutsSummed, "payouts summed"),
};
constexpr SubjectFields kPayoutRequestSubjects[] = {
    subject_fields<proto::PayoutAccountsState>(SubjectKind::kPayoutAccounts, "payout_accounts/",
                                               account_stake),
    subject_fields<proto::PayoutSumsState>(SubjectKind::kPayoutSums, "payout_sums/", nothing_at_stake),
};

}  // namespace

const Family kPayoutRequestFamily = {
    "payout request",
    kPayoutRequestRecords,
    kPayoutRequestEffects,
    kPayoutRequestSubjects,
    {},
    {},
    task_rule<proto::PayoutAccountsState, awaits_confirmation, add_confirmation_task>};

}  // namespace circula::ledger
