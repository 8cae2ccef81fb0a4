#include "ledger/disputes/docket.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/title.h"
#include "ledger/members/outage.h"
#include "ledger/members/terms.h"
#include "ledger/trade/licence.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

proto::DisputedState read_docket(Execution& execution, const ShortId& contract) {
  return execution.read<proto::DisputedState>(disputed_key(contract)).value_or(proto::DisputedState());
}

// Adds the row if it is missing.
proto::DisputedMilestone& docket_row(proto::DisputedState& docket, std::uint32_t n) {
  for (proto::DisputedMilestone& row : *docket.mutable_milestones()) {
    if (row.milestone() == n) return row;
  }
  proto::DisputedMilestone& row = *docket.add_milestones();
  row.set_milestone(n);
  return row;
}

// Such a dispute affects no later one, because its claimant can withdraw it alone.
bool is_withdrawn_outside_delivery(Execution& execution, const proto::DisputeState& dispute) {
  if (dispute.status() != proto::DISPUTE_STATUS_WITHDRAWN) return false;
  const auto contract = execution.must_read<proto::ContractState>(contract_key(short_id(dispute.contract())));
  const int at = static_cast<int>(dispute.milestone()) - 1;
  return at >= contract.milestones_size() ||
         contract.milestones(at).status() != proto::CONTRACT_STATUS_DELIVERING;
}

// Until when the seller can open a dispute before the buyer takes the hold back.
Seconds contest_deadline(Execution& execution, Seconds from_s) {
  return response_deadline(
      execution, working_days_later(execution, from_s, chain_terms(execution).dispute_reply_working_days()));
}

// The buyer's accomplice may have caused the block, for example by revoking an attestation on the due date.
std::optional<Veto> blocked_delivery_veto(Execution& execution, const ShortId& contract,
                                          const proto::MilestoneState& milestone) {
  if (permit_on_contract(execution, Action::kDeliver, contract, {})) return std::nullopt;
  const Seconds until_s = contest_deadline(execution, std::max(milestone.due_s(), milestone.cure_until_s()));
  if (execution.time_s() >= until_s) return std::nullopt;
  return Veto{
      error(Code::E_TOO_SOON, UserMessage("the delivery is blocked, and the seller can still open a "
                                          "dispute; terminate from {}, or with the seller's signature",
                                          day_key(until_s)))};
}

}  // namespace

std::int64_t DisputeCase::replied_at_s() const {
  const auto reply = std::ranges::find(state.submissions(), respondent(), &proto::DisputeSubmission::by);
  return reply == state.submissions().end() ? 0 : reply->submitted_at_s();
}

DisputeCase new_dispute_case(const Execution& execution, const LiveContract& contract, std::uint32_t n,
                             std::int64_t amount_minor) {
  proto::DisputeState state;
  state.set_contract(std::string(contract.id.text()));
  state.set_milestone(n);
  state.set_product(contract.state.product());
  state.set_seller(contract.state.seller());
  state.set_buyer(contract.state.buyer());
  state.set_exchange(contract.state.exchange());
  state.set_currency(contract.state.currency());
  state.set_amount_minor(amount_minor);
  state.set_opened_at_s(execution.time_s());
  return {execution.new_id(), std::move(state)};
}

Result<DisputeCase> find_dispute(Execution& execution, const std::string& id, const std::string& field) {
  CIRCULA_TRY(auto state, execution.find_object<proto::DisputeState>(id, field));
  return DisputeCase{short_id(id), std::move(state)};
}

Result<void> check_dispute_open(const proto::DisputeState& dispute, const std::string& field) {
  if (dispute.status() == proto::DISPUTE_STATUS_OPEN) return {};
  return error(Code::E_STATE, UserMessage("the dispute ended on {}", day_key(dispute.ended_at_s())), field);
}

Result<void> check_unused_key(Execution& execution, const SubjectKey& key) {
  if (!execution.exists(key)) return {};
  return error(Code::E_DUPLICATE, UserMessage("{} already exists", key));
}

std::optional<DisputeCase> pending_dispute(Execution& execution, const ShortId& contract, std::uint32_t n) {
  proto::DisputedState docket = read_docket(execution, contract);
  const std::string& id = docket_row(docket, n).dispute();
  if (id.empty()) return std::nullopt;
  return DisputeCase{short_id(id), execution.must_read<proto::DisputeState>(dispute_key(short_id(id)))};
}

proto::DisputeState last_ended_dispute(Execution& execution, const ShortId& contract, std::uint32_t n) {
  proto::DisputedState docket = read_docket(execution, contract);
  const std::string& id = docket_row(docket, n).ended();
  return id.empty() ? proto::DisputeState()
                    : execution.must_read<proto::DisputeState>(dispute_key(short_id(id)));
}

bool is_exhausted(Execution& execution, const ShortId& contract, std::uint32_t n,
                  proto::DisputeEntitlement entitlement) {
  proto::DisputedState docket = read_docket(execution, contract);
  return std::ranges::count(docket_row(docket, n).exhausted(), int{entitlement}) != 0;
}

void write_dispute(Execution& execution, const DisputeCase& dispute,
                   std::initializer_list<proto::DisputeEntitlement> exhausts) {
  execution.change(dispute_key(dispute.id), kEffectDispute, dispute.state, dispute.state);
  const ShortId contract = short_id(dispute.state.contract());
  proto::DisputedState docket = read_docket(execution, contract);
  proto::DisputedMilestone& row = docket_row(docket, dispute.state.milestone());
  const std::string open(dispute.state.status() == proto::DISPUTE_STATUS_OPEN ? dispute.id.text() : "");
  if (row.dispute() == open) return;  // a reply, or a price agreed without a dispute
  if (open.empty() && !is_withdrawn_outside_delivery(execution, dispute.state)) row.set_ended(row.dispute());
  row.set_dispute(open);
  for (const proto::DisputeEntitlement one : exhausts) {
    if (std::ranges::count(row.exhausted(), int{one}) == 0) row.add_exhausted(one);
  }
  execution.change(disputed_key(contract), kEffectDisputesListed, docket, docket);
}

void end_dispute(Execution& execution, DisputeCase& dispute, proto::DisputeStatus status, bool is_final) {
  dispute.state.set_status(status);
  dispute.state.set_ended_at_s(execution.time_s());
  dispute.state.set_ended_by(execution.author_oid());
  if (!is_final) return write_dispute(execution, dispute);
  // Otherwise the losing side could stay the ruling with a dispute of its own.
  write_dispute(execution, dispute, {proto::DISPUTE_ENTITLEMENT_BUYER, proto::DISPUTE_ENTITLEMENT_SELLER});
}

std::optional<Veto> dispute_stay_guard(Execution& execution, const Target& target) {
  const auto dispute = pending_dispute(execution, must(target.contract), target.milestone);
  if (!dispute) return std::nullopt;
  const Seconds until_s = response_deadline(execution, dispute->state.stay_until_s());
  if (execution.time_s() >= until_s) return std::nullopt;
  return Veto{error(
      Code::E_DISPUTED,
      UserMessage("dispute {} stays milestone {} through {}, unless {} rules or the parties agree on a price",
                  object_text(ObjectKind::kDispute, dispute->id), target.milestone, day_key(until_s - 1),
                  dispute->state.forum()))};
}

// The period starts at the latest possible rejection, so an early one does not shorten it.
Seconds rejection_contest_end(Execution& execution, const proto::ContractState& contract,
                              const proto::MilestoneState& milestone) {
  const Seconds rejected_s = milestone.delivered_at_s() + contract.acceptance_days() * kSecondsPerDay;
  return contest_deadline(execution, response_deadline(execution, rejected_s, milestone.delivered_at_s()));
}

std::optional<Veto> contestable_hold_guard(Execution& execution, const Target& target) {
  if (const auto dispute = pending_dispute(execution, must(target.contract), target.milestone))
    return Veto{
        error(Code::E_DISPUTED, UserMessage("delivery has started, so the hold remains until dispute {} "
                                            "ends; ask the forum or a regulator of the exchange to rule",
                                            object_text(ObjectKind::kDispute, dispute->id)))};
  const auto contract = execution.must_read<proto::ContractState>(contract_key(*target.contract));
  const proto::MilestoneState& milestone = contract.milestones(static_cast<int>(target.milestone) - 1);
  if (!milestone.rejected()) return blocked_delivery_veto(execution, *target.contract, milestone);
  const Seconds until_s = rejection_contest_end(execution, contract, milestone);
  if (execution.time_s() >= until_s) return std::nullopt;
  return Veto{error(
      Code::E_TOO_SOON,
      UserMessage(
          "the seller can still dispute the rejection; terminate from {}, or with the seller's signature",
          day_key(until_s)))};
}

}  // namespace circula::ledger
