#include "ledger/trade/side_checks.h"

#include "crypto/try.h"
#include "ledger/assets/reg_order.h"
#include "ledger/members/identity.h"
#include "ledger/money/frozen.h"

namespace circula::ledger {

Result<void> check_buyer_can_receive(Execution& execution, const LiveContract& contract,
                                     const std::string& field) {
  if (!execution.rules().has(Feature::kCheckedBuyers)) return {};
  const proto::ContractState& state = contract.state;
  CIRCULA_TRY(active_organisation(execution, state.buyer(), field));
  if (contract.is_free()) return {};
  CIRCULA_TRY(execution.permit(Action::kSpendHold,
                               Target::account(state.buyer(), state.exchange(), state.currency()), field));
  const auto owed =
      execution.read<proto::AccountState>(account_key(AccountKind::kOwed, state.buyer(), contract.venue()));
  if (!owed || owed->balance_minor() == 0) return {};
  // The amount is private.
  return error(Code::E_CLAWBACK, "the buyer must repay its debts at this exchange before delivery can start",
               field);
}

Result<void> require_consent_to_reduce(Execution& execution, const LiveContract& contract,
                                       const std::string& field) {
  if (!execution.rules().has(Feature::kFrozenIncome)) return {};
  const auto frozen = execution.read<proto::FrozenState>(frozen_key(contract.state.seller()));
  if (!frozen) return {};
  for (const proto::FrozenAccounts& freeze : frozen->accounts()) {
    if (!covers(freeze, contract.venue()) || freeze_authority_signed(execution, contract, freeze.regulator()))
      continue;
    CIRCULA_TRY(execution.require(freeze.regulator(), kExecutive, field));
  }
  return {};
}

bool freeze_authority_signed(Execution& execution, const LiveContract& contract, const std::string& issuer) {
  for (const Signer& signer : execution.signers()) {
    if (signer.oid == contract.state.buyer() || !execution.has_signed(signer.oid, kExecutive) ||
        !can_lift_freeze(execution, signer.oid, issuer))
      continue;
    execution.note_signed(signer.oid, kExecutive);
    return true;
  }
  return false;
}

bool is_by_sellers_regulator(Execution& execution, const proto::ContractState& contract) {
  const std::string& author = execution.author_oid();
  if (!execution.rules().has(Feature::kAbandonedDeals) || author == contract.seller() ||
      author == contract.buyer())
    return false;
  const auto regulator = execution.read<proto::OrgState>(org_key(author));
  const auto seller = execution.read<proto::OrgState>(org_key(contract.seller()));
  return regulator &&
         supervises(execution.codes(), *regulator, seller->profile().region(), seller->profile().industry());
}

}  // namespace circula::ledger
