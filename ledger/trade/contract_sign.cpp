#include <algorithm>

#include "crypto/try.h"
#include "ledger/agreements/agreement.h"
#include "ledger/agreements/asked_royalties.h"
#include "ledger/agreements/cascade_agreements.h"
#include "ledger/agreements/income.h"
#include "ledger/agreements/pins.h"
#include "ledger/assets/certificate.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/product_lineage.h"
#include "ledger/assets/registered.h"
#include "ledger/format/data_digest.h"
#include "ledger/market/order.h"
#include "ledger/market/tariff.h"
#include "ledger/members/identity.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/trade/contract_terms.h"
#include "ledger/trade/exclusivity.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/monthly.h"
#include "ledger/trade/operated_deals.h"
#include "ledger/trade/purchased_licence.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

Result<void> check_form(const Rules& rules, const proto::ContractSign& body) {
  CIRCULA_TRY(check_contract_periods(body.text(), body.acceptance_days(), body.cure_days(), "sign"));
  return check_schedule(rules, body.milestones(), body.total_minor(), true, "sign");
}

// The terms are the order's, and dates lie where licence and ledger time allow them.
Result<void> check_terms(Execution& execution, const proto::ContractSign& body,
                         const proto::OrderState& order) {
  if (body.total_minor() != order.total_minor())
    return error(Code::E_TERMS,
                 UserMessage("the total must equal that of the purchase order, {}",
                             amount_text(order.total_minor(), order.currency())),
                 "sign.total_minor");
  if (auto good =
          check_covers(execution.codes(), body.licence(), order.purpose(), order.territory(), "sign.licence");
      !good)
    return good;
  if (auto good = check_nothing_exclusive(execution, short_id(order.product()), order.buyer(), body.licence(),
                                          "sign.licence");
      !good)
    return good;
  for (const proto::Milestone& milestone : body.milestones()) {
    const std::int64_t after_s = std::max(execution.time_s(), body.licence().from_s());
    if (milestone.due_s() > after_s && milestone.due_s() < body.licence().to_s()) continue;
    return error(Code::E_TERMS, "the due date must be in the future and within the licence period",
                 "sign.milestones[" + std::to_string(milestone.n() - 1) + "].due_s");
  }
  return check_forum(execution, body.forum(), "sign.forum");
}

Result<void> check_metering(Execution& execution, const proto::ContractSign& body,
                            const proto::OrderState& order) {
  const bool metered =
      order.total_minor() != 0 && tariff_of(execution, short_id(order.listing()), order.price_version());
  CIRCULA_TRY(check_triggers(body.milestones(), metered, "sign"));
  if (!metered || std::ranges::count(body.licence().modes(), int{proto::DELIVERY_MODE_API}) != 0) return {};
  return error(Code::E_TERMS, "the licence of a metered contract must allow the delivery mode api",
               "sign.licence.modes");
}

Result<void> check_payable(Execution& execution, const proto::OrderState& order) {
  if (order.total_minor() == 0) return {};
  for (const std::string* oid : {&order.seller(), &order.buyer()}) {
    CIRCULA_TRY(require_trading_account(execution, *oid, {order.exchange(), order.currency()}, "sign.order"));
  }
  CIRCULA_TRY(settlement_bank(execution, order.exchange(), order.currency(), "sign.order"));
  CIRCULA_TRY(trade_code(execution, order.exchange(), "sign.order"));
  return {};
}

Result<void> check_parties(Execution& execution, const proto::OrderState& order) {
  const auto product = find_certified(execution, order.product(), "sign.order");
  if (!product) return product.error();
  CIRCULA_TRY(check_ancestors(execution, Action::kSell, short_id(order.product()), order.product_version(),
                              "sign.order"));
  const Sides sides{order.seller(), order.buyer(), order.product(), product->grade()};
  if (auto good = check_sides(execution, sides, "sign"); !good) return good;
  if (execution.rules().has(Feature::kActiveExchangeSigns)) {
    if (auto active = active_organisation(execution, order.exchange(), "sign.order"); !active)
      return active.error();
  }
  if (auto signed_by = require_each(execution, {order.exchange()}, kExecutive, "sign.order", Code::E_POLICY);
      !signed_by)
    return signed_by;
  return check_payable(execution, order);
}

// The agreements that will share the income, with the versions in force now. Of a deal for nothing none.
Result<void> pin_cascade(Execution& execution, const proto::OrderState& order, proto::ContractState& state) {
  if (order.total_minor() == 0) return {};
  const LedgerAgreements agreements(execution);
  const RevenueAgreement* terms =
      agreements.in_force(product_name(short_id(order.product())), execution.time_s());
  if (terms == nullptr)
    return error(Code::E_NO_AGREEMENT, "no version of the product's revenue agreement is in force",
                 "sign.order");
  const auto cascade = check_cascade(*terms, order.currency(), agreements, execution.time_s());
  if (!cascade) return error(cascade.error().code, cascade.error().detail, "sign.order");
  if (auto good = require_resolved(*cascade, "sign.order"); !good) return good;
  CIRCULA_TRY(check_royalties_at(execution, short_id(order.product()), order.product_version(),
                                 execution.time_s(), "sign.order"));
  state.set_agreement(std::string(agreement_of(terms->id).text()));
  state.set_agreement_version(static_cast<std::uint32_t>(terms->version));
  for (const std::string& name : cascade->names) {
    const RevenueAgreement& version = must(agreements.in_force(
        product_name(short_id(must(agreements.state(name)).product())), execution.time_s()));
    // As the listing asked: of the product's own sale, and of royalties below it.
    for (const std::string& payee : payees_of(with_list(version, name != terms->id))) {
      CIRCULA_TRY(
          require_trading_account(execution, payee, {order.exchange(), order.currency()}, "sign.order"));
    }
    state.add_agreements(std::string(agreement_of(name).text()));
    state.add_versions(static_cast<std::uint32_t>(version.version));
  }
  return {};
}

proto::ContractState opened(Execution& execution, const proto::ContractSign& body,
                            const proto::OrderState& order) {
  proto::ContractState state;
  state.set_seller(order.seller());
  state.set_buyer(order.buyer());
  state.set_product(order.product());
  state.set_signed_at_s(execution.time_s());
  state.set_currency(order.currency());
  state.set_total_minor(body.total_minor());
  for (const proto::Milestone& milestone : body.milestones()) {
    proto::MilestoneState& to = *state.add_milestones();
    to.set_amount_minor(milestone.amount_minor());
    to.set_trigger(milestone.trigger());
    to.set_due_s(milestone.due_s());
    to.set_status(proto::CONTRACT_STATUS_SIGNED);
  }
  state.set_status(proto::CONTRACT_STATUS_SIGNED);
  state.set_exchange(order.exchange());
  state.set_order(body.order());
  state.set_listing(order.listing());
  state.set_acceptance_days(body.acceptance_days());
  state.set_cure_days(body.cure_days() == 0 ? kCureDaysDefault : body.cure_days());
  state.set_forum(body.forum());
  return state;
}

proto::LicenceState licence_of(const ShortId& contract, const proto::ContractSign& body,
                               const proto::OrderState& order) {
  proto::LicenceState licence;
  licence.set_contract(std::string(contract.text()));
  licence.set_product(order.product());
  licence.set_product_version(order.product_version());
  licence.set_licensor(order.seller());
  licence.set_licensee(order.buyer());
  *licence.mutable_terms() = body.licence();
  licence.set_status(proto::LICENCE_STATUS_CONDITIONAL);
  return licence;
}

// Checks the terms, and binds the agreements that will share the income.
Result<proto::ContractState> open_contract(Execution& execution, const proto::ContractSign& body,
                                           const proto::OrderState& order) {
  CIRCULA_TRY(check_terms(execution, body, order));
  CIRCULA_TRY(check_metering(execution, body, order));
  proto::ContractState state = opened(execution, body, order);
  CIRCULA_TRY(pin_cascade(execution, order, state));
  for (const std::string& agreement : state.agreements())
    adjust_open_contracts(execution, short_id(agreement), 1);
  pin_versions(execution, execution.new_id(), {state.agreements(), state.versions()});
  return state;
}

Result<void> write_signed(Execution& execution, const proto::ContractSign& body,
                          const proto::OrderState& order, const proto::ContractState& state) {
  const ShortId id = execution.new_id();
  CIRCULA_TRY(check_public_licence(execution, order, body.licence()));
  const proto::LicenceState licence = licence_of(id, body, order);
  CIRCULA_TRY(permit_licensed_sale(execution, licence, "sign.licence"));
  grant_licence(execution, id, licence);
  index_purchase(execution, licence);
  proto::ContractSigned effect;
  *effect.mutable_sign() = body;
  effect.set_seller(state.seller());
  effect.set_buyer(state.buyer());
  effect.set_exchange(state.exchange());
  effect.set_product(state.product());
  effect.set_currency(state.currency());
  *effect.mutable_agreements() = state.agreements();
  *effect.mutable_versions() = state.versions();
  execution.change(contract_key(id), kEffectContractSigned, effect, state);
  return {};
}

}  // namespace

Result<void> check_contract_periods(const proto::DataDigest& text, std::uint32_t acceptance_days,
                                    std::uint32_t cure_days, const std::string& field) {
  CIRCULA_TRY(check_data_digest(text, field + ".text"));
  if (acceptance_days < 1 || acceptance_days > kAcceptanceDaysMax)
    return error(Code::E_TERMS,
                 UserMessage("the acceptance period must be 1 to 90 days, not {}", acceptance_days),
                 field + ".acceptance_days");
  if (cure_days <= kCureDaysMax) return {};
  return error(Code::E_TERMS, UserMessage("the cure period must be at most 90 days, not {}", cure_days),
               field + ".cure_days");
}

Result<void> check_forum(Execution& execution, const std::string& oid, const std::string& field) {
  const auto forum = execution.read<proto::OrgState>(org_key(oid));
  if (!forum) return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", oid), field);
  if (has_kind(*forum, proto::ORG_KIND_ARBITRATOR)) return {};
  return error(Code::E_ROLE, "the dispute forum must be an arbitrator", field);
}

Result<void> sign_contract(Execution& execution, const proto::ContractSign& body) {
  CIRCULA_TRY(check_form(execution.rules(), body));
  if (auto good = check_licence_terms(execution, body.licence(), "sign.licence"); !good) return good;
  auto order = execution.find_object<proto::OrderState>(body.order(), "sign.order");
  if (!order) return order.error();
  if (auto good = check_parties(execution, *order); !good) return good;
  if (!can_be_contracted(*order, execution.time_s()))
    return error(
        Code::E_STATE,
        UserMessage("the purchase order must be accepted and unused, and the contract signed before {}",
                    format_time(order->open_until_s())),
        "sign.order");
  CIRCULA_TRY(const auto state, open_contract(execution, body, *order));
  mark_contracted(execution, short_id(body.order()), *order, execution.new_id());
  CIRCULA_TRY(write_signed(execution, body, *order, state));
  adjust_open_items(execution, {{state.seller(), 1}, {state.buyer(), 1}});
  return {};
}

Result<LiveContract> write_funded_contract(Execution& execution, const proto::ContractSign& body,
                                           const proto::OrderState& order) {
  CIRCULA_TRY(check_form(execution.rules(), body));
  CIRCULA_TRY(check_licence_terms(execution, body.licence(), "sign.licence"));
  CIRCULA_TRY(check_payable(execution, order));
  CIRCULA_TRY(auto state, open_contract(execution, body, order));
  if (state.total_minor() != 0) {
    state.set_status(proto::CONTRACT_STATUS_FUNDED);
    for (proto::MilestoneState& milestone : *state.mutable_milestones())
      milestone.set_status(proto::CONTRACT_STATUS_FUNDED);
  }
  CIRCULA_TRY(write_signed(execution, body, order, state));
  return LiveContract{execution.new_id(), std::move(state)};
}

}  // namespace circula::ledger
