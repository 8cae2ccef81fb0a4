#include "ledger/disputes/outcome.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/agreements/agreement_lookup.h"
#include "ledger/agreements/agreement_terms.h"
#include "ledger/agreements/event_refund.h"
#include "ledger/agreements/late_refund.h"
#include "ledger/agreements/shared_counters.h"
#include "ledger/assets/lent_rights.h"
#include "ledger/assets/rights.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/outage.h"
#include "ledger/trade/bill.h"
#include "ledger/trade/hold.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/purchased_licence.h"
#include "ledger/trade/side_checks.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

Result<void> bill_outcome(Execution& execution, LiveContract& contract, const DisputeCase& dispute) {
  const std::uint32_t n = dispute.state.milestone();
  const std::int64_t price_minor = dispute.state.price_minor();
  proto::MilestoneState& milestone = *contract.state.mutable_milestones(static_cast<int>(n) - 1);
  if (milestone.status() != proto::CONTRACT_STATUS_ACCEPTED)
    accept_milestone(contract, milestone, execution.time_s(), false);
  milestone.set_suspended(false);
  proto::BillState bill;
  bill.set_amount_minor(price_minor);
  bill.set_priced_by(dispute.state.status() == proto::DISPUTE_STATUS_RULED ? proto::BILL_BASIS_RULING
                                                                           : proto::BILL_BASIS_AGREED_PRICE);
  OpenItems open_items;
  CIRCULA_TRY(write_bill(execution, contract, n, bill, open_items));
  proto::MilestoneDecided effect;
  effect.set_n(n);
  effect.set_dispute(std::string(dispute.id.text()));
  effect.set_price_minor(price_minor);
  write_contract(execution, contract, kEffectMilestoneDecided, effect, open_items);
  adjust_open_items(execution, open_items);
  return {};
}

Result<void> refund_outcome(Execution& execution, const LiveContract& contract,
                            const proto::DisputeState& dispute, bool is_ruling) {
  proto::Refund body;
  body.set_event(contract.state.milestones(static_cast<int>(dispute.milestone()) - 1).event());
  body.set_amount_minor(dispute.refunded_minor());
  body.set_reason(is_ruling ? proto::REFUND_REASON_RULING : proto::REFUND_REASON_AGREED);
  if (!is_ruling) {
    CIRCULA_TRY(require_late_refund_approval(execution, body, "agree.price_minor"));
    CIRCULA_TRY(require_exposed_payees(execution, body, "agree.price_minor"));
  }
  return execute_refund(execution, body, {Postings::Fund::kKeeps, is_ruling ? kRulingClaimsMax : kClaimsMax});
}

Result<void> check_held_price(Execution& execution, const LiveContract& contract, std::uint32_t n,
                              std::int64_t price_minor, bool is_ruling, const std::string& field) {
  const proto::MilestoneState& milestone = contract.state.milestones(static_cast<int>(n) - 1);
  // Only a delivery runs the gates and activates the licence.
  if (price_minor > 0 && milestone.status() == proto::CONTRACT_STATUS_FUNDED)
    return error(Code::E_NOT_DELIVERED, "the price must be 0 until the seller starts the delivery", field);
  const bool is_by_forum = is_ruling && execution.author_oid() == contract.state.forum();
  if (is_by_forum || milestone.status() == proto::CONTRACT_STATUS_FUNDED) return {};
  const auto bill = bill_of(execution, contract.id, n);
  if (price_minor >= (bill ? bill->amount_minor() : milestone.amount_minor())) return {};
  if (!is_ruling) {
    CIRCULA_TRY(require_neutral_reduction(execution, contract, field));
  }
  if (milestone.status() != proto::CONTRACT_STATUS_ACCEPTED) return {};
  return require_consent_to_reduce(execution, contract, field);
}

// `body` is a DisputeAgree or a DisputeRule.
Result<void> execute_outcome(Execution& execution, LiveContract& contract, DisputeCase& dispute,
                             const auto& body, proto::DisputeStatus status) {
  proto::DisputeState& state = dispute.state;
  const bool is_ruling = status == proto::DISPUTE_STATUS_RULED;
  const std::int64_t most_minor = disputable_minor(execution, contract, state.milestone());
  const std::string field = is_ruling ? "rule.price_minor" : "agree.price_minor";
  CIRCULA_TRY(check_disputed_price(body.price_minor(), most_minor, state.currency(), field));
  const auto hold = live_hold(execution, contract.id, state.milestone());
  if (hold) {
    CIRCULA_TRY(
        check_held_price(execution, contract, state.milestone(), body.price_minor(), is_ruling, field));
  } else if (!is_ruling && body.price_minor() < most_minor) {
    CIRCULA_TRY(require_neutral_reduction(execution, contract, field));
  }
  state.set_price_minor(body.price_minor());
  state.set_refunded_minor(hold ? 0 : most_minor - body.price_minor());
  state.set_licence_ended(body.end_licence() && check_not_over(execution, contract.id, {}));
  if (body.has_document()) *state.mutable_document() = body.document();
  // A released milestone can be funded and delivered after the ruling.
  end_dispute(execution, dispute, status, is_ruling && most_minor > 0);

  if (state.licence_ended()) end_purchased_licence(execution, contract.id);
  // Before a delivery starts, 0 is the only price, and does not rescind the other milestones.
  const bool is_unstarted =
      hold && contract.state.milestones(static_cast<int>(state.milestone()) - 1).status() ==
                  proto::CONTRACT_STATUS_FUNDED;
  if (body.end_licence() && body.price_minor() == 0 && !is_unstarted)
    bar_buyer(execution, short_id(state.product()), state.buyer());
  if (hold) return bill_outcome(execution, contract, dispute);
  return state.refunded_minor() == 0 ? Result<void>() : refund_outcome(execution, contract, state, is_ruling);
}

Result<void> require_adjudicator(Execution& execution, const proto::DisputeState& dispute) {
  const std::string& author = execution.author_oid();
  if (author != dispute.forum() && !is_dispute_regulator(execution, author, dispute))
    return error(Code::E_ROLE, "only the contract's forum or a regulator of its exchange can rule", "author");
  CIRCULA_TRY(execution.require(author, kExecutive, "author"));
  CIRCULA_TRY(check_dispute_open(dispute, "rule.dispute"));
  if (author == dispute.forum()) return check_forum_can_rule(execution, dispute);
  if (can_rule_instead(execution, author, dispute)) return {};
  return error(Code::E_TOO_SOON,
               UserMessage("only the forum {} can rule now; a regulator can rule from {}", dispute.forum(),
                           day_key(response_deadline(execution, dispute.rule_by_s()))),
               "author");
}

// Otherwise a side could keep a signed offer, and submit it if the delivery or the ruling is worse.
Result<void> check_offer_current(Execution& execution, const LiveContract& contract, std::uint32_t n) {
  const proto::DisputeState ended = last_ended_dispute(execution, contract.id, n);
  bind_counted_calls(execution, contract, n);
  Revision step = last_delivery_step(contract, n);
  if (ended.status() != proto::DISPUTE_STATUS_WITHDRAWN) step.add(ended.ended_at_s());
  if (!execution.has_draft() || !execution.changed_since_draft(step)) return {};
  return error(
      Code::E_CONFLICT,
      UserMessage("the delivery or price of milestone {} changed at {}; review it, and create a new draft", n,
                  format_time(step.changed_s)),
      "agree.milestone");
}

// The holders of right O and the parties of the pinned agreements. Other payees do not sign, so a seller could
// disqualify the forum by naming it.
std::set<std::string> sale_beneficiaries(Execution& execution, const proto::DisputeState& dispute) {
  std::set<std::string> beneficiaries;
  const proto::RightState table =
      right_table(execution, short_id(dispute.product()), proto::RIGHT_KIND_OPERATION);
  for (const proto::Holder& holder : table.holders()) beneficiaries.insert(holder.oid());
  const auto contract = execution.must_read<proto::ContractState>(contract_key(short_id(dispute.contract())));
  const LedgerAgreements agreements(execution);
  for (int at = 0; at < contract.versions_size(); ++at)
    beneficiaries.merge(parties_of(must(agreements.version(agreement_name(short_id(contract.agreements(at))),
                                                           static_cast<int>(contract.versions(at))))));
  return beneficiaries;
}

}  // namespace

std::int64_t disputable_minor(Execution& execution, const LiveContract& contract, std::uint32_t n) {
  if (const auto hold = live_hold(execution, contract.id, n)) return hold->amount_minor();
  // After the stay, an amendment can remove the milestone of an open dispute.
  if (n > static_cast<std::uint32_t>(contract.state.milestones_size())) return 0;
  const std::string& id = contract.state.milestones(static_cast<int>(n) - 1).event();
  if (id.empty()) return 0;
  const auto event = execution.must_read<proto::EventState>(event_key(short_id(id)));
  return event.gross_minor() - event.refunded_minor();
}

Result<std::int64_t> require_disputable(Execution& execution, LiveContract& contract, std::uint32_t n,
                                        const std::string& field) {
  CIRCULA_TRY(find_milestone(contract, n, field));
  if (const std::int64_t minor = disputable_minor(execution, contract, n); minor != 0) return minor;
  return error(Code::E_NOT_FUNDED,
               UserMessage("milestone {} has neither a hold nor a refundable settlement", n), field);
}

Result<void> check_disputed_price(std::int64_t price_minor, std::int64_t most_minor,
                                  const std::string& currency, const std::string& field) {
  if (price_minor >= 0 && price_minor <= most_minor) return {};
  return error(Code::E_AMOUNT,
               UserMessage("the price must be from 0 to {}, the amount that is held or still refundable",
                           amount_text(most_minor, currency)),
               field);
}

Result<void> check_forum_can_rule(Execution& execution, const proto::DisputeState& dispute) {
  CIRCULA_TRY(const auto forum, active_organisation(execution, dispute.forum(), "author"));
  if (!has_kind(forum, proto::ORG_KIND_ARBITRATOR))
    return error(Code::E_ROLE, "the dispute forum must be an arbitrator", "author");
  for (const std::string& side : {dispute.seller(), dispute.buyer()}) {
    if (are_affiliated(execution, dispute.forum(), side))
      return error(
          Code::E_RELATED,
          UserMessage("the forum is not independent of {}; a regulator of the exchange can rule", side),
          "author");
  }
  // The refusal names nobody, because the agreements can be confidential.
  if (std::ranges::none_of(sale_beneficiaries(execution, dispute), [&](const std::string& oid) {
        return are_affiliated(execution, dispute.forum(), oid);
      }))
    return {};
  return error(Code::E_RELATED,
               "the forum has an interest in this sale; a regulator of the exchange can rule", "author");
}

bool has_forum_failed(Execution& execution, const proto::DisputeState& dispute) {
  return execution.time_s() >= response_deadline(execution, dispute.rule_by_s()) ||
         !check_forum_can_rule(execution, dispute);
}

// Affiliation is not checked: a side could disqualify a regulator by naming it as its parent.
bool is_dispute_regulator(Execution& execution, const std::string& oid, const proto::DisputeState& dispute) {
  return active_organisation(execution, oid, {}) &&
         has_authority(execution, oid,
                       {.except = {dispute.seller(), dispute.buyer()}, .over = {dispute.exchange()}});
}

bool can_rule_instead(Execution& execution, const std::string& oid, const proto::DisputeState& dispute) {
  if (!is_dispute_regulator(execution, oid, dispute) || !has_forum_failed(execution, dispute)) return false;
  // Otherwise it could suspend the forum, and rule at once over members that it does not supervise.
  return execution.time_s() >= response_deadline(execution, dispute.rule_by_s()) ||
         active_organisation(execution, dispute.forum(), {}) ||
         (has_jurisdiction_over(execution, oid, dispute.seller()) &&
          has_jurisdiction_over(execution, oid, dispute.buyer()));
}

Result<void> agree_on_price(Execution& execution, const proto::DisputeAgree& body) {
  const std::string field = "agree.contract";
  if (body.has_document()) {
    CIRCULA_TRY(check_data_digest(body.document(), "agree.document"));
  }
  CIRCULA_TRY(auto contract, live_contract(execution, body.contract(), field));
  // The exchange signs for the other payees of the income.
  for (const std::string& oid :
       {contract.state.seller(), contract.state.buyer(), exchange_of(execution, contract.state)}) {
    CIRCULA_TRY(execution.require(oid, kExecutive, field));
  }
  auto dispute = pending_dispute(execution, contract.id, body.milestone());
  if (!dispute) {
    CIRCULA_TRY(const auto minor,
                require_disputable(execution, contract, body.milestone(), "agree.milestone"));
    CIRCULA_TRY(check_unused_key(execution, dispute_key(execution.new_id())));
    dispute = new_dispute_case(execution, contract, body.milestone(), minor);
  }
  CIRCULA_TRY(check_offer_current(execution, contract, body.milestone()));
  // The parties must not be able to unwind a frozen deal by agreement.
  if (body.end_licence() || live_hold(execution, contract.id, body.milestone())) {
    CIRCULA_TRY(permit_on_contract(execution, Action::kTerminate, contract.id, field));
  }
  return execute_outcome(execution, contract, *dispute, body, proto::DISPUTE_STATUS_AGREED);
}

Result<void> rule_on_dispute(Execution& execution, const proto::DisputeRule& body) {
  CIRCULA_TRY(check_data_digest(body.document(), "rule.document"));
  CIRCULA_TRY(auto dispute, find_dispute(execution, body.dispute(), "rule.dispute"));
  CIRCULA_TRY(require_adjudicator(execution, dispute.state));
  CIRCULA_TRY(auto contract, live_contract(execution, dispute.state.contract(), "rule.dispute"));
  return execute_outcome(execution, contract, dispute, body, proto::DISPUTE_STATUS_RULED);
}

}  // namespace circula::ledger
