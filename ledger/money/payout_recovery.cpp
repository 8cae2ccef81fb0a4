#include "ledger/money/payout_recovery.h"

#include "crypto/try.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/successors.h"
#include "ledger/money/fund_payout.h"
#include "ledger/money/funds.h"
#include "ledger/money/payout_accounts.h"
#include "ledger/money/payout_bank.h"
#include "ledger/money/position.h"
#include "ledger/money/posting.h"
#include "ledger/values/object_id.h"

namespace circula::ledger {
namespace {

// The approver is a regulator of `supervised`, and is not the organisation that asks for approval.
Result<void> require_supervisor(Execution& execution, const std::string& approver,
                                const std::string& supervised, const std::string& applicant,
                                const std::string& field) {
  CIRCULA_TRY(const auto regulator, active_organisation(execution, approver, field));
  if (approver == applicant || !has_kind(regulator, proto::ORG_KIND_REGULATOR))
    return error(Code::E_ROLE,
                 UserMessage("{} cannot approve this record; name an independent regulator", approver),
                 field);
  return require_authority(execution, approver, {.in = seat_of(execution, supervised)},
                           organisation_out_of_scope(field));
}

// This is not a resolution, because resolutions are public and their voters cannot read the payout.
Result<void> take_over_payout(Execution& execution, const proto::PayoutTakeOver& body) {
  const std::string field = "take_over.payout";
  CIRCULA_TRY(const auto payout, execution.find_object<proto::PayoutState>(body.payout(), field));
  CIRCULA_TRY(require_settlement_bank(execution, {payout.exchange(), payout.currency()},
                                      payout.amount_minor(), field));
  if (payout.status() != proto::PAYOUT_STATUS_ORDERED)
    return error(Code::E_STATE, "the payout has already been paid or returned", field);
  const ShortId id = short_id(body.payout());
  const std::string& bank = execution.author_oid();
  CIRCULA_TRY(const std::string former, responsible_bank(execution, id, payout, field));
  if (former == bank)
    return error(Code::E_DUPLICATE, UserMessage("{} is already responsible for the payout", bank), field);
  CIRCULA_TRY(
      body.approver() == former
          ? require_finance(execution, former, payout.amount_minor(), "take_over.approver")
          : require_supervisor(execution, body.approver(), payout.exchange(), bank, "take_over.approver"));
  std::map<std::string, int> open_items;
  discharge_payout_bank(execution, id, open_items);
  assign_payout_bank(execution, id, bank, open_items);
  adjust_open_items(execution, open_items);
  return {};
}

Result<void> order_residual_payout(Execution& execution, const proto::ResidualPayout& body) {
  CIRCULA_TRY(check_amount(body.amount_minor(), "residual.amount_minor"));
  CIRCULA_TRY(check_data_digest(body.account(), "residual.account"));
  CIRCULA_TRY(const auto bank,
              settlement_bank(execution, body.exchange(), body.currency(), "residual.exchange"));
  if (body.guarantee_fund() && body.payee() != body.exchange())
    return error(Code::E_ROLE, "a guarantee fund can be paid out only to its exchange", "residual.payee");
  if (!body.guarantee_fund() && !is_former_member(execution, body.payee()))
    return error(Code::E_STATE, "the payee is not a former member; members order their own payouts",
                 "residual.payee");
  const std::string exchange = exchange_in_charge(execution, body.exchange());
  CIRCULA_TRY(execution.require(exchange, kExecutive, "residual.exchange"));
  CIRCULA_TRY(require_supervisor(execution, body.approver(), body.payee(), exchange, "residual.approver"));

  proto::PayoutOrder order;
  order.set_payee(body.payee());
  order.set_exchange(body.exchange());
  order.set_currency(body.currency());
  order.set_amount_minor(body.amount_minor());
  *order.mutable_account() = body.account();
  if (const auto usable = check_payout_account(execution, order); !usable)
    return error(usable.error().code, usable.error().detail, "residual.account");
  Postings postings(execution, {body.exchange(), body.currency()}, proto::MONEY_CAUSE_PAYOUT,
                    execution.new_id());
  CIRCULA_TRY(postings.take(body.payee(), body.amount_minor(), payout_key(execution.new_id()),
                            "residual.amount_minor",
                            body.guarantee_fund() ? AccountKind::kFund : AccountKind::kSuspense));
  CIRCULA_TRY(reserve_cash(execution, order, "residual.amount_minor"));
  auto open_items = open_payout(execution, order, bank.bank());
  if (body.guarantee_fund())
    take_unique(execution, fund_payout_key(execution.new_id()), payout_key(execution.new_id()));
  return postings.commit(std::move(open_items));
}

Result<void> repay_debts(Execution& execution, const proto::DebtRepayment& body) {
  CIRCULA_TRY(settlement_bank(execution, body.exchange(), body.currency(), "repay.exchange"));
  const bool is_debtor = execution.author_oid() == body.oid();
  CIRCULA_TRY(execution.require(is_debtor ? body.oid() : exchange_in_charge(execution, body.exchange()),
                                kBusiness, "repay.oid"));
  if (!execution.exists(org_key(body.oid())))
    return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", body.oid()), "repay.oid");
  Postings postings(execution, {body.exchange(), body.currency()}, proto::MONEY_CAUSE_UNSPECIFIED,
                    execution.new_id());
  CIRCULA_TRY(postings.repay(body.oid(), "repay.oid"));
  return postings.commit();
}

Result<void> apply_payout_recovery(Execution& execution, const proto::PayoutRecovery& body) {
  switch (body.op_case()) {
    case proto::PayoutRecovery::kTakeOver:
      return take_over_payout(execution, body.take_over());
    case proto::PayoutRecovery::kResidual:
      return order_residual_payout(execution, body.residual());
    case proto::PayoutRecovery::kRepay:
      return repay_debts(execution, body.repay());
    case proto::PayoutRecovery::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

constexpr RecordType kPayoutRecoveryRecords[] = {
    record_type<proto::PayoutRecovery, apply_payout_recovery>(29, 3, "PAYOUT"),
};
constexpr EffectType kPayoutRecoveryEffects[] = {
    effect_type<proto::PayoutBankState>(kEffectPayoutBank, "payout assigned"),
};
constexpr SubjectFields kPayoutRecoverySubjects[] = {
    subject_fields<proto::PayoutBankState>(SubjectKind::kPayoutBank, "payout_bank/", nothing_at_stake),
};

}  // namespace

const Family kPayoutRecoveryFamily = {
    "payout recovery", kPayoutRecoveryRecords, kPayoutRecoveryEffects, kPayoutRecoverySubjects, {}};

}  // namespace circula::ledger
