#include "ledger/trade/side_checks.h"

#include "crypto/try.h"
#include "ledger/agreements/interested_exchange.h"
#include "ledger/assets/reg_order.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/reinstatement.h"
#include "ledger/members/suspension.h"
#include "ledger/money/frozen.h"
#include "ledger/trade/contract_exchange.h"

namespace circula::ledger {

Result<void> check_buyer_can_receive(Execution& execution, const LiveContract& contract,
                                     const std::string& field) {
  if (!execution.rules().has(Feature::kCheckedBuyers)) return {};
  const proto::ContractState& state = contract.state;
  CIRCULA_TRY(check_active_at(execution, state.buyer(), state.exchange(), field));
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

Result<void> check_seller_could_perform(Execution& execution, const LiveContract& contract,
                                        const std::string& field) {
  if (!execution.rules().has(Feature::kSuspendedSellers)) return {};
  const std::string& seller = contract.state.seller();
  if (is_suspended_at(execution, seller, contract.state.exchange()))
    return error(
        Code::E_ORG_SUSPENDED,
        "the seller is suspended, so the buyer cannot end a started milestone alone; open a dispute instead",
        field);
  const Seconds until_s = reinstatement_grace_end(execution, seller, contract.state.exchange());
  if (until_s == 0) return {};
  return error(
      Code::E_TOO_SOON,
      UserMessage(
          "the seller was recently reinstated and can still finish; try again from {}, or open a dispute",
          day_key(until_s)),
      field);
}

Result<void> permit_closing_month(Execution& execution, const LiveContract& contract, std::uint32_t n,
                                  const std::string& field) {
  auto permitted = permit_reclaim(execution, contract, n, field);
  // Counted calls are no obstacle, because closing the month bills them.
  if (!permitted && permitted.error().code == Code::E_DELIVERED) return {};
  return permitted;
}

Result<void> require_neutral_reduction(Execution& execution, const LiveContract& contract,
                                       const std::string& field) {
  const proto::ContractState& state = contract.state;
  return require_neutral_approval(execution,
                                  {state.exchange(), state.seller(), state.buyer(), state.product()}, field);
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
  const auto regulator =
      signer_with(execution, {.except = {contract.state.buyer()}, .orders_of = issuer}, kExecutive);
  if (regulator) execution.note_signed(*regulator, kExecutive);
  return regulator.has_value();
}

bool is_by_sellers_regulator(Execution& execution, const proto::ContractState& contract) {
  return execution.rules().has(Feature::kAbandonedDeals) &&
         has_authority(execution, execution.author_oid(),
                       {.except = {contract.seller(), contract.buyer()}, .over = {contract.seller()}});
}

}  // namespace circula::ledger
