#include <algorithm>

#include "crypto/try.h"
#include "ledger/agreements/agreement.h"
#include "ledger/agreements/agreement_lookup.h"
#include "ledger/agreements/asked_royalties.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/operated.h"
#include "ledger/assets/product_lineage.h"
#include "ledger/assets/reg_order.h"
#include "ledger/assets/registered.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/outage.h"
#include "ledger/trade/bill.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/trade/contract_terms.h"
#include "ledger/trade/exclusivity.h"
#include "ledger/trade/hold.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/monthly.h"
#include "ledger/trade/side_checks.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

bool is_same(const proto::Milestone& milestone, const proto::MilestoneState& state) {
  return milestone.amount_minor() == state.amount_minor() && milestone.trigger() == state.trigger() &&
         milestone.due_s() == state.due_s();
}

// What has money, a delivery or an end stays; the rest is written anew.
Result<void> check_amendment(Execution& execution, const proto::ContractAmend& body,
                             const LiveContract& contract) {
  if (contract.is_purchase())
    return error(Code::E_STATE, "a purchase under a standing offer cannot be amended; place a purchase order",
                 "amend.contract");
  if (contract.is_free() != (body.total_minor() == 0))
    return error(Code::E_TERMS, "an amendment cannot switch a contract between free and paid",
                 "amend.total_minor");
  CIRCULA_TRY(check_triggers(body.milestones(), is_metered(contract.state.milestones(0)), "amend"));
  const auto licence = execution.must_read<proto::LicenceState>(licence_key(contract.id));
  for (int item = 0; item < std::max(body.milestones_size(), contract.state.milestones_size()); ++item) {
    const std::string at = "amend.milestones[" + std::to_string(item) + "]";
    const bool kept =
        item < contract.state.milestones_size() && !is_untouched(contract.state.milestones(item));
    if (kept &&
        (item >= body.milestones_size() || !is_same(body.milestones(item), contract.state.milestones(item))))
      return error(Code::E_TERMS, "a milestone cannot be amended once it is funded, delivered or ended", at);
    if (kept || item >= body.milestones_size()) continue;
    const std::int64_t due_s = body.milestones(item).due_s();
    if (due_s <= std::max(execution.time_s(), licence.terms().from_s()) || due_s >= licence.terms().to_s())
      return error(Code::E_TERMS, "the due date must be in the future and within the licence period",
                   at + ".due_s");
  }
  // A hold waits for the last delivery: with a later one it would expire too early.
  std::int64_t last_before_s = 0, last_after_s = 0;
  bool held = false;
  for (const proto::MilestoneState& each : contract.state.milestones()) {
    last_before_s = std::max(last_before_s, each.due_s());
    held = held || each.status() == proto::CONTRACT_STATUS_FUNDED;
  }
  for (const proto::Milestone& each : body.milestones()) last_after_s = std::max(last_after_s, each.due_s());
  if (!held || last_after_s <= last_before_s) return {};
  return error(Code::E_TERMS, "the last due date cannot be postponed while the contract has a hold",
               "amend.milestones");
}

// What is added is shared as everything else in the contract. So it is a new deal when others are to be paid
// by now, or when the product may not be sold any more.
Result<void> check_more(Execution& execution, const LiveContract& live) {
  const proto::ContractState& contract = live.state;
  if (const auto product = find_certified(execution, contract.product(), "amend.contract"); !product)
    return product.error();
  const auto licence = execution.must_read<proto::LicenceState>(licence_key(live.id));
  CIRCULA_TRY(check_ancestors(execution, Action::kSell, short_id(contract.product()),
                              licence.product_version(), "amend.contract"));
  CIRCULA_TRY(permit_licensed_sale(execution, licence, "amend.contract"));
  // Without a tariff, a higher total for the ordered quantity is a higher unit price.
  if (!is_metered(contract.milestones(0)) && operated_product(execution, short_id(contract.product())))
    return error(Code::E_PRICE_GUIDE,
                 "the total cannot increase because the product has a price cap; place a new purchase order",
                 "amend.total_minor");
  const LedgerAgreements agreements(execution);
  for (int item = 0; item < contract.agreements_size(); ++item) {
    const proto::AgreementState& agreement =
        must(agreements.state(agreement_name(short_id(contract.agreements(item)))));
    if (version_in_force(agreement, execution.time_s()) == contract.versions(item)) continue;
    return error(
        Code::E_TERMS,
        "the total cannot increase because a revenue agreement has changed; place a new purchase order",
        "amend.total_minor");
  }
  const ShortId product = short_id(contract.product());
  CIRCULA_TRY(check_royalties_at(execution, product, licence.product_version(), execution.time_s(),
                                 "amend.contract"));
  if (!execution.rules().has(Feature::kStrictExclusivity)) return {};
  return check_nothing_exclusive(execution, product, contract.buyer(), licence.terms(), "amend.contract");
}

bool both_signed(const Execution& execution, const proto::ContractState& state) {
  return execution.has_signed(state.seller(), kExecutive) && execution.has_signed(state.buyer(), kExecutive);
}

bool all_three_signed(Execution& execution, const proto::ContractState& state) {
  return both_signed(execution, state) && execution.has_signed(exchange_of(execution, state), kExecutive);
}

std::vector<StandingOrder> recalls_of(Execution& execution, const LiveContract& contract) {
  if (!execution.rules().has(Feature::kRecalls)) return {};
  const auto licence = execution.must_read<proto::LicenceState>(licence_key(contract.id));
  auto orders =
      standing_orders(execution, Target::at_version(short_id(licence.product()), licence.product_version()));
  std::erase_if(orders, [&](const StandingOrder& order) { return !execution.exists(recall_key(order.id)); });
  return orders;
}

// A recall blocks settlement. Its regulator can therefore end an accepted milestone together with one side.
// A recall can be inherited from an input in another region, so a regulator of the seller must be among the signers.
bool recalling_regulator_signed(Execution& execution, const LiveContract& contract) {
  return execution.rules().has(Feature::kRecalls) &&
         is_signed_by_regulator_of(execution, contract.state.seller()) &&
         std::ranges::any_of(recalls_of(execution, contract), [&](const StandingOrder& recall) {
           return freeze_authority_signed(execution, contract, recall.regulator);
         });
}

Result<void> require_other_side(Execution& execution, const proto::ContractState& state) {
  return execution.require(execution.author_oid() == state.seller() ? state.buyer() : state.seller(),
                           kExecutive, "terminate.contract");
}

Result<void> check_termination(Execution& execution, const LiveContract& contract) {
  const proto::ContractState& state = contract.state;
  if (both_signed(execution, state)) {
    execution.note_signed(state.seller(), kExecutive);
    execution.note_signed(state.buyer(), kExecutive);
    if (execution.rules().has(Feature::kApprovalPolicies) && all_three_signed(execution, state))
      execution.note_signed(exchange_of(execution, state), kExecutive);
    return {};
  }
  const std::string& author = execution.author_oid();
  if (is_by_sellers_regulator(execution, state)) {
    CIRCULA_TRY(execution.require(author, kExecutive, "terminate.contract"));
    return execution.require(exchange_of(execution, state), kExecutive, "terminate.contract");
  }
  if (author != state.seller() && author != state.buyer())
    return error(Code::E_ROLE, "only the buyer or the seller can terminate the contract",
                 "terminate.contract");
  if (auto signed_by = execution.require(author, kExecutive, "terminate.contract"); !signed_by)
    return signed_by;
  const bool failed = std::ranges::any_of(state.milestones(), [&](const proto::MilestoneState& each) {
    return was_failed(execution, each, contract, author, execution.time_s());
  });
  // In a purchase, this replaces the release of holds, which either side can do alone.
  if (failed || contract.is_purchase() || recalling_regulator_signed(execution, contract)) return {};
  return require_other_side(execution, state);
}

bool any_accepted(const proto::ContractState& contract) {
  return std::ranges::any_of(contract.milestones(), [](const proto::MilestoneState& each) {
    return each.status() == proto::CONTRACT_STATUS_ACCEPTED;
  });
}

// What a termination ends. A delivery under way goes on unless both sides end it or the other side has failed
// in it: who is in default with one milestone does not take back the money of another. What is accepted is
// owed to the payees of its income, whom the two sides cannot speak for: it takes the exchange, too.
bool can_end(Execution& execution, const proto::MilestoneState& milestone, const LiveContract& contract) {
  if (is_untouched(milestone) || milestone.status() == proto::CONTRACT_STATUS_FUNDED) return true;
  if (milestone.status() == proto::CONTRACT_STATUS_ACCEPTED)
    return all_three_signed(execution, contract.state) || recalling_regulator_signed(execution, contract);
  // Under a recall, silence no longer accepts it.
  if (milestone.status() == proto::CONTRACT_STATUS_DELIVERED &&
      execution.rules().has(Feature::kFrozenAcceptance))
    return recalling_regulator_signed(execution, contract);
  if (milestone.status() != proto::CONTRACT_STATUS_DELIVERING) return false;
  return both_signed(execution, contract.state) || is_by_sellers_regulator(execution, contract.state) ||
         was_failed(execution, milestone, contract, execution.author_oid(), execution.time_s());
}

// Recalled data cannot be settled, so its calls are forfeited.
bool is_billed_on_ending(Execution& execution, const proto::MilestoneState& milestone,
                         const LiveContract& contract) {
  return execution.rules().has(Feature::kBilledTerminations) && is_metered(milestone) &&
         milestone.status() == proto::CONTRACT_STATUS_DELIVERING &&
         (both_signed(execution, contract.state) || is_by_sellers_regulator(execution, contract.state)) &&
         recalls_of(execution, contract).empty();
}

// The buyer could otherwise keep a signed termination until the seller has started to deliver, or until a rejection or
// acceptance makes a delivered milestone terminable.
Result<void> check_unchanged_since_draft(Execution& execution, const LiveContract& contract,
                                         std::uint32_t n) {
  if (!execution.rules().has(Feature::kOutdatedTerminations) || !execution.has_draft()) return {};
  bind_counted_calls(execution, contract, n);
  Revision step = last_delivery_step(contract, n);
  step.add(contract.state.milestones(static_cast<int>(n) - 1).accepted_at_s());
  if (!execution.changed_since_draft(step)) return {};
  return error(Code::E_CONFLICT,
               UserMessage("the delivery of milestone {} changed at {}; review it, and create a new draft", n,
                           format_time(step.changed_s)),
               "terminate.contract");
}

Result<void> permit_ending(Execution& execution, const LiveContract& contract, std::uint32_t n) {
  CIRCULA_TRY(
      execution.permit(Action::kPayOrRepay, Target::of_milestone(contract.id, n), "terminate.contract"));
  if (execution.author_oid() != contract.state.buyer() || both_signed(execution, contract.state)) return {};
  return permit_reclaim(execution, contract, n, "terminate.contract");
}

// 0 if there was no freeze.
std::int64_t freeze_cure_end(Execution& execution, const LiveContract& contract) {
  if (!execution.rules().has(Feature::kCureAfterFreeze)) return 0;
  const auto licence = execution.must_read<proto::LicenceState>(licence_key(contract.id));
  const std::int64_t lifted_s =
      last_lifting(execution, Target::at_version(short_id(licence.product()), licence.product_version()));
  return lifted_s > contract.state.signed_at_s() ? lifted_s + contract.state.cure_days() * kSecondsPerDay : 0;
}

bool is_overdue_for(const proto::MilestoneState& milestone, const proto::ContractState& contract,
                    const std::string& oid, std::int64_t time_s) {
  const bool delivering = milestone.status() == proto::CONTRACT_STATUS_DELIVERING;
  if (delivering && milestone.cure_until_s() != 0)
    return time_s >= milestone.cure_until_s() && (milestone.rejected() || oid == contract.buyer());
  if (time_s < milestone.due_s()) return false;
  if (delivering) return oid == contract.buyer();
  // Nobody has paid for what is free: either side may leave it.
  if (milestone.status() == proto::CONTRACT_STATUS_FUNDED) return oid == contract.buyer();
  return is_untouched(milestone);
}

}  // namespace

std::int64_t milestone_deadline(Execution& execution, const LiveContract& contract, std::int64_t due_s) {
  return response_deadline(execution, std::max(due_s, freeze_cure_end(execution, contract)),
                           contract.state.signed_at_s());
}

bool was_failed(Execution& execution, const proto::MilestoneState& milestone, const LiveContract& contract,
                const std::string& oid, std::int64_t time_s) {
  const bool is_curing =
      milestone.status() == proto::CONTRACT_STATUS_DELIVERING && milestone.cure_until_s() != 0;
  if (is_overdue_for(milestone, contract.state, oid, time_s) &&
      time_s >=
          milestone_deadline(execution, contract, is_curing ? milestone.cure_until_s() : milestone.due_s()))
    return true;
  // Recalled data cannot be delivered, so neither side has to wait for the due date.
  return milestone.status() < proto::CONTRACT_STATUS_DELIVERED && !recalls_of(execution, contract).empty();
}

Result<void> permit_reclaim(Execution& execution, const LiveContract& contract, std::uint32_t n,
                            const std::string& field) {
  const bool is_started =
      contract.state.milestones(static_cast<int>(n) - 1).status() == proto::CONTRACT_STATUS_DELIVERING;
  if (!is_started || contract.is_free()) return {};
  const auto binds_seller = [&](const StandingOrder& recall) {
    return has_jurisdiction_over(execution, recall.regulator, contract.state.seller());
  };
  if (std::ranges::any_of(recalls_of(execution, contract), binds_seller) ||
      recalling_regulator_signed(execution, contract))
    return {};
  CIRCULA_TRY(check_seller_could_perform(execution, contract, field));
  return execution.permit(Action::kReclaimHold, Target::of_milestone(contract.id, n), field);
}

bool is_final_count_overdue(Execution& execution, const proto::MilestoneState& milestone,
                            const LiveContract& contract) {
  return is_metered(milestone) && milestone.status() == proto::CONTRACT_STATUS_DELIVERING &&
         execution.time_s() >= milestone_deadline(execution, contract, milestone.cure_until_s());
}

Result<void> amend_contract(Execution& execution, const proto::ContractAmend& body) {
  CIRCULA_TRY(check_schedule(execution.rules(), body.milestones(), body.total_minor(), true, "amend"));
  auto contract = live_contract(execution, body.contract(), "amend.contract");
  if (!contract) return contract.error();
  proto::ContractState& state = contract->state;
  const auto product = find_registered(execution, state.product(), "amend.contract");
  if (!product) return product.error();
  if (auto good =
          check_sides(execution, {state.seller(), state.buyer(), state.product(), product->grade()}, "amend");
      !good)
    return good;
  if (auto signed_by = require_each(execution, {exchange_of(execution, state)}, kExecutive, "amend.contract",
                                    Code::E_POLICY);
      !signed_by)
    return signed_by;
  if (std::ranges::all_of(state.milestones(), has_ended))
    return error(Code::E_STATE, "the contract has ended", "amend.contract");
  if (auto good = check_amendment(execution, body, *contract); !good) return good;
  if (body.total_minor() > state.total_minor()) {
    if (auto good = check_more(execution, *contract); !good) return good;
  } else if (body.total_minor() < state.total_minor()) {
    CIRCULA_TRY(require_neutral_reduction(execution, *contract, "amend.total_minor"));
  }

  // Otherwise a side could keep a signed amendment, and undo a later one with it.
  Revision schedule{contract_key(contract->id)};
  for (const proto::MilestoneState& one : state.milestones())
    schedule.description +=
        fmt::format("{},{},{};", one.amount_minor(), static_cast<int>(one.trigger()), one.due_s());
  execution.bind(schedule);

  const int before = state.milestones_size();
  for (int item = 0; item < body.milestones_size(); ++item) {
    const bool kept = item < before && !is_untouched(state.milestones(item));
    if (kept) continue;
    proto::MilestoneState& to = item < before ? *state.mutable_milestones(item) : *state.add_milestones();
    to.set_amount_minor(body.milestones(item).amount_minor());
    to.set_trigger(body.milestones(item).trigger());
    to.set_due_s(body.milestones(item).due_s());
    to.set_status(proto::CONTRACT_STATUS_SIGNED);
  }
  while (state.milestones_size() > body.milestones_size()) state.mutable_milestones()->RemoveLast();
  state.set_total_minor(body.total_minor());
  proto::ContractAmended effect;
  *effect.mutable_amend() = body;
  OpenItems open_items;
  write_contract(execution, *contract, kEffectContractAmended, effect, open_items);
  adjust_open_items(execution, open_items);
  return {};
}

Result<void> terminate_contract(Execution& execution, const proto::ContractTerminate& body) {
  auto contract = live_contract(execution, body.contract(), "terminate.contract");
  if (!contract) return contract.error();
  if (auto good = check_termination(execution, *contract); !good) return good;
  CIRCULA_TRY(permit_on_contract(execution, Action::kTerminate, contract->id, "terminate.contract"));
  Postings postings(execution, contract->venue(), proto::MONEY_CAUSE_HOLD_VOIDED, contract->id);
  proto::ContractTerminated effect;
  Result<void> restricted;
  bool ends_accepted = false, has_billed = false;
  for (int item = 0; item < contract->state.milestones_size(); ++item) {
    proto::MilestoneState& milestone = *contract->state.mutable_milestones(item);
    if (!can_end(execution, milestone, *contract)) continue;
    const auto n = static_cast<std::uint32_t>(item + 1);
    if (auto permitted = permit_ending(execution, *contract, n); !permitted) {
      restricted = std::move(permitted);
      continue;
    }
    if (is_billed_on_ending(execution, milestone, *contract)) {
      bill_running_month(execution, *contract, n, postings);
      has_billed = true;
      continue;
    }
    CIRCULA_TRY(check_unchanged_since_draft(execution, *contract, n));
    ends_accepted = ends_accepted || milestone.status() == proto::CONTRACT_STATUS_ACCEPTED;
    const auto hold = execution.read<proto::HoldState>(hold_key(contract->id, n));
    if (hold && hold->status() == proto::HOLD_STATUS_LIVE)
      end_hold(execution, contract->id, n, *hold, proto::HOLD_STATUS_VOIDED, 0, postings);
    milestone.set_status(proto::CONTRACT_STATUS_TERMINATED);
    effect.add_milestones(n);
  }
  if (effect.milestones().empty() && !has_billed) {
    if (!restricted) return restricted;
    if (contract->is_purchase() && !both_signed(execution, contract->state) &&
        std::ranges::count(contract->state.milestones(), proto::CONTRACT_STATUS_DELIVERING,
                           &proto::MilestoneState::status) != 0)
      return require_other_side(execution, contract->state);
    if (both_signed(execution, contract->state) && any_accepted(contract->state))
      return execution.require(exchange_of(execution, contract->state), kExecutive, "terminate.contract");
    return error(Code::E_STATE, "no milestone remains that can be terminated", "terminate.contract");
  }
  if (ends_accepted) {
    CIRCULA_TRY(require_neutral_reduction(execution, *contract, "terminate.contract"));
    CIRCULA_TRY(require_consent_to_reduce(execution, *contract, "terminate.contract"));
  }
  OpenItems open_items;
  write_contract(execution, *contract, kEffectContractTerminated, effect, open_items);
  if (auto written = postings.write(open_items); !written) return written;
  adjust_open_items(execution, open_items);
  return {};
}

}  // namespace circula::ledger
