#include "ledger/trade/settlement.h"

#include "crypto/try.h"
#include "ledger/agreements/agreement.h"
#include "ledger/agreements/income.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/operated.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/identity.h"
#include "ledger/trade/contract.h"
#include "ledger/trade/reported_version.h"
#include "ledger/trade/settlement_exchange.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {
namespace {

Result<void> check_reported(const proto::Settle& body, const proto::MilestoneState& milestone,
                            const std::string& currency) {
  if (body.amount_minor() < 1 || body.amount_minor() > kAmountMax)
    return error(Code::E_AMOUNT, UserMessage("the amount must be 1 to {} minor units", kAmountMax),
                 "amount_minor");
  if (body.amount_minor() <= milestone.amount_minor()) return {};
  return error(Code::E_EXCEEDS_HOLD,
               UserMessage("the amount exceeds the milestone's amount, {}",
                           amount_text(milestone.amount_minor(), currency)),
               "amount_minor");
}

Result<void> check_acceptance(Execution& execution, const proto::Settle& body,
                              const proto::ContractState& contract) {
  if (body.accepted_at_s() > execution.time_s())
    return error(Code::E_NOT_ACCEPTED,
                 UserMessage("the acceptance must not be later than the current ledger time, {}",
                             format_time(execution.time_s())),
                 "accepted_at_s");
  if (body.accepted_at_s() >= contract.signed_at_s()) return {};
  return error(Code::E_NOT_ACCEPTED,
               UserMessage("the acceptance must not be earlier than the signing of the deal, {}",
                           format_time(contract.signed_at_s())),
               "accepted_at_s");
}

proto::EventSettled settled_effect(const proto::Settle& body, const proto::ContractState& contract,
                                   std::int64_t accepted_at_s, std::size_t nodes) {
  proto::EventSettled effect;
  effect.set_contract(body.contract());
  effect.set_milestone(body.milestone());
  effect.set_seller(contract.seller());
  effect.set_buyer(contract.buyer());
  effect.set_product(contract.product());
  effect.set_currency(contract.currency());
  effect.set_time_s(accepted_at_s);
  effect.set_gross_minor(body.amount_minor());
  effect.set_nodes(static_cast<std::uint32_t>(nodes));
  effect.set_agreement(contract.agreement());
  effect.set_pinned_version(contract.agreement_version());
  *effect.mutable_invoice() = body.invoice();
  effect.set_exchange(contract.exchange());
  if (!contract.exchange().empty()) effect.set_pinned_at_s(contract.signed_at_s());
  return effect;
}

proto::EventState event_state(const proto::EventSettled& effect) {
  proto::EventState state;
  state.set_contract(effect.contract());
  state.set_milestone(effect.milestone());
  state.set_seller(effect.seller());
  state.set_buyer(effect.buyer());
  state.set_product(effect.product());
  state.set_currency(effect.currency());
  state.set_time_s(effect.time_s());
  state.set_gross_minor(effect.gross_minor());
  state.set_nodes(effect.nodes());
  state.set_exchange(effect.exchange());
  return state;
}

// By which versions: those that the contract pinned, for the whole cascade on the exchange and for its own
// product off it; the others are those in force.
void pin_versions(LedgerAgreements& agreements, const proto::ContractState& contract) {
  for (int item = 0; item < contract.versions_size(); ++item) {
    const std::string name = agreement_name(ShortId::from(crypto::as_bytes(contract.agreements(item))));
    const proto::AgreementState& state = must(agreements.state(name));
    agreements.pin_for_ever(product_name(ShortId::from(crypto::as_bytes(state.product()))),
                            contract.versions(item));
  }
  if (contract.versions().empty() && !contract.follows_versions())
    agreements.pin(product_name(ShortId::from(crypto::as_bytes(contract.product()))),
                   contract.agreement_version());
}

Result<void> settle(Execution& execution, const proto::Settle& body) {
  if (auto good = check_data_digest(body.invoice(), "invoice"); !good) return good;
  const auto contract = execution.find_object<proto::ContractState>(body.contract(), "contract");
  if (!contract) return contract.error();
  if (body.milestone() < 1 || body.milestone() > static_cast<std::uint32_t>(contract->milestones_size()))
    return error(Code::E_NOT_FOUND, UserMessage("the contract has no milestone {}", body.milestone()),
                 "milestone");
  if (!contract->exchange().empty()) return settle_on_exchange(execution, body);
  if (auto signed_by = require_each(execution, {contract->seller(), contract->buyer()}, kBusiness, "contract",
                                    Code::E_POLICY);
      !signed_by)
    return signed_by;
  CIRCULA_TRY(permit_reported_settlement(execution, short_id(body.contract()), *contract,
                                         body.accepted_at_s(), "contract"));
  const proto::MilestoneState& milestone = contract->milestones(static_cast<int>(body.milestone()) - 1);
  if (milestone.status() == proto::CONTRACT_STATUS_SETTLED)
    return error(Code::E_SETTLED, "the milestone is already settled", "milestone");
  if (milestone.status() == proto::CONTRACT_STATUS_TERMINATED)
    return error(Code::E_STATE, "the milestone has ended", "milestone");
  if (auto good = check_reported(body, milestone, contract->currency()); !good) return good;
  if (auto good = check_acceptance(execution, body, *contract); !good) return good;
  const auto reported = [](const Distribution&) -> Result<MoneyByPayee> { return MoneyByPayee(); };
  if (auto shared = share_income(execution, body, *contract, body.accepted_at_s(), reported); !shared)
    return shared;

  proto::MilestoneSettled settled;
  settled.set_n(body.milestone());
  settled.set_settled_minor(body.amount_minor());
  settled.set_accepted_at_s(body.accepted_at_s());
  settled.set_event(std::string(execution.new_id().text()));
  settle_milestone(execution, ShortId::from(crypto::as_bytes(body.contract())), *contract, settled);
  return {};
}

SubjectStake event_stake(Execution& execution, const SubjectKey& key) {
  const auto event = execution.must_read<proto::EventState>(key);
  return {event.product(), event.currency(), event.gross_minor(), event.exchange()};
}

constexpr RecordType kSettlementRecords[] = {
    record_type<proto::Settle, settle>(23, 1, "SETTLE").with(kByAmountOrGrade)};
constexpr EffectType kSettlementEffects[] = {
    effect_type<proto::EventSettled>(kEffectEventSettled, "settled"),
    effect_type<proto::TradeCertificateIssued>(kEffectTradeCertificateIssued, "trade certificate issued"),
};
constexpr SubjectFields kSettlementSubjects[] = {
    subject_fields<proto::EventState>(SubjectKind::kEvent, "event/", event_stake, 1),
    subject_fields<proto::TradeCertificateState>(SubjectKind::kTradeCertificate, "trade_certificate/",
                                                 nothing_at_stake),
};

}  // namespace

const Family kSettlementFamily = {
    "settlement", kSettlementRecords, kSettlementEffects, kSettlementSubjects, {}};

Result<Distribution> estimate_income(Execution& execution, const proto::ContractState& contract,
                                     std::int64_t accepted_at_s, std::int64_t amount_minor) {
  LedgerAgreements agreements(execution);
  pin_versions(agreements, contract);
  return distribute({product_name(short_id(contract.product())), accepted_at_s, amount_minor}, agreements,
                    LedgerBook(execution, origin_at(contract.exchange())), kRecordDistributionLimits);
}

Result<void> check_reportable(Execution& execution, const ShortId& id, const proto::ContractState& contract,
                              std::int64_t amount_minor) {
  CIRCULA_TRY(active_organisation(execution, contract.seller(), {}));
  CIRCULA_TRY(active_organisation(execution, contract.buyer(), {}));
  CIRCULA_TRY(permit_reported_settlement(execution, id, contract, execution.time_s(), {}));
  const auto distribution = estimate_income(execution, contract, execution.time_s(), amount_minor);
  if (distribution) return {};
  // The detail could disclose confidential terms.
  return error(distribution.error().code,
               "the revenue agreements cannot share a payment that is accepted today; report an earlier "
               "acceptance, or terminate the deal");
}

Result<void> share_income(Execution& execution, const proto::Settle& body,
                          const proto::ContractState& contract, std::int64_t accepted_at_s,
                          const PostMoney& post) {
  const std::string product = product_name(ShortId::from(crypto::as_bytes(contract.product())));
  LedgerAgreements agreements(execution);
  pin_versions(agreements, contract);
  const LedgerBook book(execution, origin_at(contract.exchange()));
  const auto distribution =
      distribute({product, accepted_at_s, body.amount_minor()}, agreements, book, kRecordDistributionLimits);
  // The path is that of a node of the cascade, which the record does not have.
  if (!distribution) return error(distribution.error().code, distribution.error().detail, "contract");
  if (contract.exchange().empty()) {
    CIRCULA_TRY(
        check_reported_income(execution, short_id(contract.product()), body.amount_minor(), "amount_minor"));
  }
  auto money = post(*distribution);
  if (!money) return money.error();

  const ShortId event = execution.new_id();
  const proto::EventSettled effect =
      settled_effect(body, contract, accepted_at_s, distribution->nodes.size());
  execution.change(event_key(event), kEffectEventSettled, effect, event_state(effect));
  count_operation_income(execution, short_id(contract.product()), body.amount_minor());
  return write_distribution(execution,
                            {.cause = proto::INCOME_CAUSE_SETTLE,
                             .event = event,
                             .contract = body.contract(),
                             .payer = contract.buyer(),
                             .currency = contract.currency(),
                             .time_s = accepted_at_s,
                             .exchange = contract.exchange()},
                            *distribution, book, std::move(*money));
}

}  // namespace circula::ledger
