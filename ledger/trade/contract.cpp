#include "ledger/trade/contract.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/agreements/agreement.h"
#include "ledger/agreements/cascade_agreements.h"
#include "ledger/agreements/income.h"
#include "ledger/assets/registered.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/identity.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/trade/contract_tasks.h"
#include "ledger/trade/contract_terms.h"
#include "ledger/trade/exclusivity.h"
#include "ledger/trade/reported_version.h"
#include "ledger/trade/side_checks.h"
#include "ledger/values/currency.h"

namespace circula::ledger {
namespace {

Result<void> check_form(const Execution& execution, const proto::ContractReport& body) {
  if (body.agreement_version() == 0 && !body.follows_versions())
    return error(Code::E_FORMAT, "the contract must either pin an agreement version or follow new versions",
                 "report.agreement_version");
  if (body.agreement_version() != 0 && body.follows_versions())
    return error(Code::E_FORMAT, "the contract cannot both pin an agreement version and follow new versions",
                 "report.agreement_version");
  if (auto good = check_data_digest(body.text(), "report.text"); !good) return good;
  CIRCULA_TRY(execution.codes().check_currency(body.currency(), "report.currency"));
  return check_schedule(execution.rules(), body.milestones(), body.total_minor(), false, "report");
}

Result<void> check_parties(Execution& execution, const proto::ContractReport& body) {
  const auto product = find_certified(execution, body.product(), "report.product");
  if (!product) return product.error();
  return check_sides(execution, {body.seller(), body.buyer(), body.product(), product->grade()}, "report");
}

// The agreements that share the income, by what was in force when the deal was made.
Result<CascadeAgreements> check_agreement(Execution& execution, const proto::ContractReport& body) {
  const auto state = execution.find_object<proto::AgreementState>(body.agreement(), "report.agreement");
  if (!state) return state.error();
  if (state->product() != body.product())
    return error(Code::E_REF, "the agreement is for a different product", "report.agreement");
  if (state->currency() != body.currency())
    return error(Code::E_CURRENCY,
                 UserMessage("the currency must be {}, as in the revenue agreement", state->currency()),
                 "report.currency");
  const LedgerAgreements agreements(execution);
  const RevenueAgreement* terms =
      agreements.in_force(product_name(short_id(body.product())), body.signed_at_s());
  if (terms == nullptr || (!body.follows_versions() && terms->version != body.agreement_version())) {
    return error(
        Code::E_NO_AGREEMENT,
        terms == nullptr
            ? "no agreement version was in force when the deal was signed"
            : UserMessage("the agreement version must be {}, which was in force when the deal was signed",
                          terms->version),
        "report.agreement_version");
  }
  auto cascade = check_cascade(*terms, body.currency(), agreements, body.signed_at_s());
  if (!cascade) return error(cascade.error().code, cascade.error().detail, "report.agreement");
  if (auto good = require_resolved(*cascade, "report.agreement"); !good) return good.error();
  return cascade;
}

proto::ContractState opened(const proto::ContractReport& body) {
  proto::ContractState state;
  state.set_seller(body.seller());
  state.set_buyer(body.buyer());
  state.set_product(body.product());
  state.set_signed_at_s(body.signed_at_s());
  state.set_currency(body.currency());
  state.set_total_minor(body.total_minor());
  for (const proto::Milestone& milestone : body.milestones()) {
    proto::MilestoneState& to = *state.add_milestones();
    to.set_amount_minor(milestone.amount_minor());
    to.set_trigger(milestone.trigger());
    to.set_status(proto::CONTRACT_STATUS_SIGNED);
  }
  state.set_agreement(body.agreement());
  state.set_agreement_version(body.agreement_version());
  state.set_follows_versions(body.follows_versions());
  state.set_status(proto::CONTRACT_STATUS_SIGNED);
  return state;
}

Result<void> report(Execution& execution, const proto::ContractReport& body) {
  if (auto good = check_form(execution, body); !good) return good;
  if (auto good = check_parties(execution, body); !good) return good;
  CIRCULA_TRY(execution.permit(Action::kSell, Target::newest(short_id(body.product())), "report.product"));
  CIRCULA_TRY(execution.permit(Action::kReport, Target::newest(short_id(body.product())), "report.product"));
  if (body.signed_at_s() > execution.time_s())
    return error(Code::E_TERMS, "the signing date must not be later than ledger time", "report.signed_at_s");
  const auto cascade = check_agreement(execution, body);
  if (!cascade) return cascade.error();
  CIRCULA_TRY(check_report_not_excluded(execution, body));

  proto::ContractState state = opened(body);
  for (const std::string& name : cascade->names) {
    const ShortId agreement = agreement_of(name);
    state.add_agreements(std::string(agreement.text()));
    adjust_open_contracts(execution, agreement, 1);
  }
  proto::ContractReported effect;
  *effect.mutable_report() = body;
  execution.change(contract_key(execution.new_id()), kEffectContractReported, effect, state);
  adjust_open_items(execution, {{body.seller(), 1}, {body.buyer(), 1}});
  return pin_reported_version(execution, body);
}

void close_reported_deal(Execution& execution, proto::ContractState& state) {
  const bool has_income = std::ranges::count(state.milestones(), proto::CONTRACT_STATUS_SETTLED,
                                             &proto::MilestoneState::status) != 0;
  state.set_status(has_income ? proto::CONTRACT_STATUS_SETTLED : proto::CONTRACT_STATUS_TERMINATED);
  for (const std::string& agreement : state.agreements())
    adjust_open_contracts(execution, short_id(agreement), -1);
  adjust_open_items(execution, {{state.seller(), -1}, {state.buyer(), -1}});
}

Result<void> terminate_reported_deal(Execution& execution, const ShortId& id, proto::ContractState state) {
  const std::string field = "terminate.contract";
  if (is_by_sellers_regulator(execution, state)) {
    CIRCULA_TRY(execution.require(execution.author_oid(), kExecutive, field));
  } else {
    CIRCULA_TRY(execution.require(state.seller(), kExecutive, field));
    CIRCULA_TRY(execution.require(state.buyer(), kExecutive, field));
  }
  CIRCULA_TRY(execution.permit(Action::kTerminate, reported_target(execution, id, state), field));
  proto::ContractTerminated effect;
  for (int item = 0; item < state.milestones_size(); ++item) {
    if (has_ended(state.milestones(item))) continue;
    state.mutable_milestones(item)->set_status(proto::CONTRACT_STATUS_TERMINATED);
    effect.add_milestones(static_cast<std::uint32_t>(item + 1));
  }
  if (effect.milestones().empty()) return error(Code::E_STATE, "the contract has ended", field);
  close_reported_deal(execution, state);
  execution.change(contract_key(id), kEffectContractTerminated, effect, state);
  return {};
}

Result<void> terminate_any_deal(Execution& execution, const proto::ContractTerminate& body) {
  CIRCULA_TRY(auto state, execution.find_object<proto::ContractState>(body.contract(), "terminate.contract"));
  if (!state.exchange().empty() || !execution.rules().has(Feature::kAbandonedDeals))
    return terminate_contract(execution, body);
  return terminate_reported_deal(execution, short_id(body.contract()), std::move(state));
}

Result<void> apply_contract(Execution& execution, const proto::Contract& body) {
  switch (body.op_case()) {
    case proto::Contract::kSign:
      return sign_contract(execution, body.sign());
    case proto::Contract::kAmend:
      return amend_contract(execution, body.amend());
    case proto::Contract::kTerminate:
      return terminate_any_deal(execution, body.terminate());
    case proto::Contract::kReport:
      return report(execution, body.report());
    case proto::Contract::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

// The larger of the totals before and after, so that neither small increases nor a reduction evade a threshold.
SubjectStake contract_stake(Execution& execution, const SubjectKey& key) {
  const auto contract = execution.must_read<proto::ContractState>(key);
  const auto before = execution.read_before<proto::ContractState>(key);
  return {contract.product(), contract.currency(), std::max(contract.total_minor(), before.total_minor()),
          contract.exchange()};
}

constexpr RecordType kContractRecords[] = {
    record_type<proto::Contract, apply_contract>(17, 1, "CONTRACT").with(kByAmountOrGrade)};
constexpr EffectType kContractEffects[] = {
    effect_type<proto::ContractReported>(kEffectContractReported, "reported"),
    effect_type<proto::MilestoneSettled>(kEffectMilestoneSettled, "milestone settled"),
    effect_type<proto::ContractSigned>(kEffectContractSigned, "signed"),
    effect_type<proto::ContractAmended>(kEffectContractAmended, "amended"),
    effect_type<proto::ContractTerminated>(kEffectContractTerminated, "terminated"),
    effect_type<proto::MilestoneFunded>(kEffectMilestoneFunded, "funded"),
    effect_type<proto::MilestoneReleased>(kEffectMilestoneReleased, "money freed"),
};
constexpr SubjectFields kContractSubjects[] = {
    subject_fields<proto::ContractState>(SubjectKind::kContract, "contract/", contract_stake),
};

}  // namespace

const Family kContractFamily = {"contract", kContractRecords, kContractEffects, kContractSubjects, {},
                                {},         contract_tasks};

void settle_milestone(Execution& execution, const ShortId& contract, proto::ContractState state,
                      const proto::MilestoneSettled& settled) {
  proto::MilestoneState& milestone = *state.mutable_milestones(static_cast<int>(settled.n()) - 1);
  milestone.set_status(proto::CONTRACT_STATUS_SETTLED);
  milestone.set_settled_minor(settled.settled_minor());
  milestone.set_accepted_at_s(settled.accepted_at_s());
  milestone.set_event(settled.event());
  if (std::ranges::all_of(state.milestones(), has_ended)) close_reported_deal(execution, state);
  execution.change(contract_key(contract), kEffectMilestoneSettled, settled, state);
}

}  // namespace circula::ledger
