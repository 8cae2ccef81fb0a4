#include "ledger/money/deposit.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/members/identity.h"
#include "ledger/members/successors.h"
#include "ledger/money/liquidity.h"
#include "ledger/money/position.h"
#include "ledger/values/object_id.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

Result<void> check_correction(std::uint32_t rules, const proto::DepositCorrection& body) {
  if (auto good = check_text(rules, body.reason(), kReasonBytesMax, "correct.reason"); !good) return good;
  if (!body.oid().empty()) return check_amount(body.amount_minor(), "correct.amount_minor");
  if (body.amount_minor() == 0 && !body.guarantee_fund()) return {};
  return error(
      Code::E_FORMAT,
      "specify the deposit's owner, or omit the amount and the guarantee fund to reverse the deposit",
      "correct.oid");
}

// The bank in charge has the money now, whoever made the mistake: what is spent it pays itself, and is owed
// it.
Result<void> correct(Execution& execution, const proto::DepositCorrection& body) {
  if (auto good = check_correction(execution.rules().number(), body); !good) return good;
  auto deposit = execution.find_object<proto::DepositState>(body.deposit(), "correct.deposit");
  if (!deposit && deposit.error().code == Code::E_NOT_FOUND) {
    return error(Code::E_NOT_FOUND,
                 UserMessage("{}; deposits made before rules 2 cannot be corrected", deposit.error().detail),
                 "correct.deposit");
  }
  if (!deposit) return deposit.error();
  const Venue venue{deposit->exchange(), deposit->currency()};
  const std::int64_t before_minor = deposit->amount_minor(), after_minor = body.amount_minor();
  if (auto bank =
          require_settlement_bank(execution, venue, std::max(before_minor, after_minor), "correct.deposit");
      !bank)
    return bank;
  if (execution.rules().has(Feature::kCosignedCorrections)) {
    CIRCULA_TRY(
        execution.require(exchange_in_charge(execution, venue.exchange), kBusiness, "correct.deposit"));
  }
  const bool same_owner = deposit->oid() == body.oid() && deposit->guarantee_fund() == body.guarantee_fund();
  if (same_owner && before_minor == after_minor)
    return error(Code::E_DUPLICATE, "the deposit already has this owner and amount", "correct");
  // Of one owner only the difference moves: it may have spent the rest, which is its own.
  const std::int64_t kept_minor = same_owner ? std::min(before_minor, after_minor) : 0;
  if (after_minor > kept_minor) {
    if (auto may = check_depositor(execution, body.oid(), venue, body.guarantee_fund(), "correct.oid"); !may)
      return may;
  }

  const ShortId id = short_id(body.deposit());
  const SubjectKey key = deposit_key(id);
  Postings postings(execution, venue, proto::MONEY_CAUSE_FUNDS_IN, id);
  if (execution.rules().has(Feature::kMergedClaims)) postings.set_claims_max(kRulingClaimsMax);
  if (before_minor > kept_minor) {
    const auto from = deposit->guarantee_fund() ? Postings::From::kFund : Postings::From::kAccount;
    if (auto taken =
            postings.take_back(deposit->oid(), from, before_minor - kept_minor, execution.author_oid(), key);
        !taken)
      return taken;
  }
  const bool was_banks = deposit->oid() == execution.author_oid();
  deposit->set_oid(body.oid());
  deposit->set_guarantee_fund(body.guarantee_fund());
  deposit->set_amount_minor(after_minor - kept_minor);
  if (after_minor > kept_minor) pay_in(postings, *deposit, key, key);
  // An advance would only undo the correction of the bank's own deposit.
  if (!was_banks) advance_missing_cash(execution, postings, execution.author_oid(), key);
  CIRCULA_TRY(check_cash_covers(execution, postings, "correct.amount_minor"));
  deposit->set_amount_minor(after_minor);
  execution.change(key, kEffectDepositCorrected, body, *deposit);
  return postings.commit();
}

Result<void> apply_deposit_change(Execution& execution, const proto::DepositChange& body) {
  if (body.has_correct()) return correct(execution, body.correct());
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

constexpr RecordType kDepositRecords[] = {
    record_type<proto::DepositChange, apply_deposit_change>(18, 2, "FUNDS_IN"),
};
constexpr EffectType kDepositEffects[] = {
    effect_type<proto::DepositState>(kEffectDepositMade, "deposit made"),
    effect_type<proto::DepositCorrection>(kEffectDepositCorrected, "deposit corrected"),
};
constexpr SubjectFields kDepositSubjects[] = {
    subject_fields<proto::DepositState>(SubjectKind::kDeposit, "deposit/", nothing_at_stake),
};

}  // namespace

const Family kDepositFamily = {"deposit", kDepositRecords, kDepositEffects, kDepositSubjects, {}};

Result<void> check_depositor(Execution& execution, const std::string& oid, const Venue& venue,
                             bool guarantee_fund, const std::string& field) {
  CIRCULA_TRY(require_account(execution, oid, venue, field));
  const auto owner = execution.read<proto::OrgState>(org_key(oid));
  if (owner && owner->status() == proto::ORG_STATUS_EXITED)
    return error(Code::E_STATE, UserMessage("{} is no longer a member; the bank must return the money", oid),
                 field);
  if (guarantee_fund && oid != venue.exchange)
    return error(Code::E_ROLE, "only the exchange can pay into its guarantee fund", field);
  return {};
}

void pay_in(Postings& postings, const proto::DepositState& deposit, const SubjectKey& of_bank,
            const SubjectKey& of_owner) {
  postings.bank_receives(deposit.amount_minor(), of_bank);
  if (deposit.guarantee_fund()) {
    postings.fund_receives(deposit.amount_minor(), of_owner);
  } else {
    postings.credit(deposit.oid(), deposit.amount_minor(), of_owner);
  }
}

}  // namespace circula::ledger
