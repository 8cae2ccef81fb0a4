#include "ledger/trade/milestone.h"

#include <fmt/core.h>
#include <algorithm>

#include "ledger/agreements/income.h"
#include "ledger/agreements/pins.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/members/outage.h"
#include "ledger/members/successors.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/monthly.h"

namespace circula::ledger {
namespace {

bool any_with(const proto::ContractState& state, proto::ContractStatus status) {
  return std::ranges::any_of(state.milestones(),
                             [&](const proto::MilestoneState& each) { return each.status() == status; });
}

// Of a contract whose milestones have all ended.
proto::ContractStatus end_status(const proto::ContractState& state) {
  for (const proto::ContractStatus status : {proto::CONTRACT_STATUS_SETTLED, proto::CONTRACT_STATUS_CLOSED}) {
    if (any_with(state, status)) return status;
  }
  return proto::CONTRACT_STATUS_TERMINATED;
}

// Where a contract stands is where the first of its milestones that has not ended stands.
proto::ContractStatus status_of(const proto::ContractState& state) {
  const auto open = std::ranges::find_if_not(state.milestones(), has_ended);
  return open == state.milestones().end() ? end_status(state) : open->status();
}

void release_parties(Execution& execution, const LiveContract& contract, OpenItems& open_items) {
  for (const std::string& agreement : contract.state.agreements())
    adjust_open_contracts(execution, ShortId::from(crypto::as_bytes(agreement)), -1);
  unpin_versions(execution, contract.id, {contract.state.agreements(), contract.state.versions()},
                 open_items);
  --open_items[contract.state.seller()];
  --open_items[contract.state.buyer()];
  // From rules 3, a milestone of a paid contract can close at a price of 0.
  const bool is_unpaid = !contract.is_free() && contract.state.status() == proto::CONTRACT_STATUS_CLOSED &&
                         any_with(contract.state, proto::CONTRACT_STATUS_TERMINATED);
  if (is_unpaid || contract.state.status() == proto::CONTRACT_STATUS_TERMINATED)
    terminate_licence(execution, contract.id);
}

// A freeze stops downloads, so the buyer gets the whole period again after it. While it lasts, the deadline only sets
// the time of the next check. A count can be contested without a download.
std::int64_t acceptance_end_after_freeze(Execution& execution, const LiveContract& contract,
                                         const proto::MilestoneState& milestone) {
  const std::int64_t until_s = milestone.accept_until_s();
  if (!execution.rules().has(Feature::kFrozenAcceptance) || until_s > execution.time_s() ||
      is_metered(milestone))
    return until_s;
  const auto licence = execution.must_read<proto::LicenceState>(licence_key(contract.id));
  const Target sold = Target::at_version(short_id(licence.product()), licence.product_version());
  const std::int64_t from_s =
      standing_orders(execution, sold).empty() ? last_lifting(execution, sold) : execution.time_s();
  return std::max(until_s, from_s + contract.state.acceptance_days() * kSecondsPerDay);
}

}  // namespace

bool has_ended(const proto::MilestoneState& milestone) {
  return milestone.status() == proto::CONTRACT_STATUS_SETTLED ||
         milestone.status() == proto::CONTRACT_STATUS_CLOSED ||
         milestone.status() == proto::CONTRACT_STATUS_TERMINATED;
}

bool has_standing_delivery(const proto::MilestoneState& milestone) {
  return milestone.delivered_at_s() != 0 && milestone.status() >= proto::CONTRACT_STATUS_DELIVERED &&
         milestone.status() <= proto::CONTRACT_STATUS_CLOSED;
}

bool is_untouched(const proto::MilestoneState& milestone) {
  return milestone.status() == proto::CONTRACT_STATUS_SIGNED;
}

void accept_milestone(const LiveContract& contract, proto::MilestoneState& milestone, std::int64_t at_s,
                      bool deemed) {
  milestone.set_status(contract.is_free() ? proto::CONTRACT_STATUS_CLOSED : proto::CONTRACT_STATUS_ACCEPTED);
  milestone.set_accepted_at_s(at_s);
  milestone.set_accept_until_s(0);
  milestone.set_deemed(deemed);
}

std::vector<std::uint32_t> deem_accepted(Execution& execution, LiveContract& contract) {
  std::vector<std::uint32_t> accepted;
  for (int item = 0; item < contract.state.milestones_size(); ++item) {
    proto::MilestoneState& milestone = *contract.state.mutable_milestones(item);
    if (milestone.status() != proto::CONTRACT_STATUS_DELIVERED) continue;
    milestone.set_accept_until_s(
        response_deadline(execution, milestone.accept_until_s(), milestone.delivered_at_s()));
    milestone.set_accept_until_s(acceptance_end_after_freeze(execution, contract, milestone));
    if (milestone.accept_until_s() > execution.time_s()) continue;
    accept_milestone(contract, milestone, milestone.accept_until_s(), true);
    accepted.push_back(static_cast<std::uint32_t>(item + 1));
  }
  return accepted;
}

std::string exchange_of(Execution& execution, const proto::ContractState& contract) {
  return exchange_of_deal(execution, contract.exchange(), contract.seller(), contract.buyer());
}

Result<LiveContract> live_contract(Execution& execution, const std::string& id, const std::string& field) {
  auto state = execution.find_object<proto::ContractState>(id, field);
  if (!state) return state.error();
  if (state->exchange().empty())
    return error(Code::E_TERMS, "this action does not apply to a reported deal, which can only be settled",
                 field);
  LiveContract contract{ShortId::from(crypto::as_bytes(id)), std::move(*state)};
  deem_accepted(execution, contract);
  return contract;
}

Result<proto::MilestoneState*> find_milestone(LiveContract& contract, std::uint32_t n,
                                              const std::string& field) {
  if (n >= 1 && n <= static_cast<std::uint32_t>(contract.state.milestones_size()))
    return contract.state.mutable_milestones(static_cast<int>(n) - 1);
  return error(Code::E_NOT_FOUND, UserMessage("the contract has no milestone {}", n), field);
}

void set_delivering(const Execution& execution, proto::MilestoneState& milestone) {
  milestone.set_status(proto::CONTRACT_STATUS_DELIVERING);
  milestone.set_accept_until_s(execution.rules().has(Feature::kOutdatedTerminations) ? execution.time_s()
                                                                                     : 0);
}

Revision last_delivery_step(const LiveContract& contract, std::uint32_t n) {
  Revision step{hold_key(contract.id, n)};
  if (n > static_cast<std::uint32_t>(contract.state.milestones_size())) return step;
  const proto::MilestoneState& milestone = contract.state.milestones(static_cast<int>(n) - 1);
  const bool is_delivering = milestone.status() == proto::CONTRACT_STATUS_DELIVERING;
  step.changed_s = std::max(milestone.delivered_at_s(), is_delivering ? milestone.accept_until_s() : 0);
  if (step.changed_s != 0)
    step.description = fmt::format("{},{:d},{:d}", step.changed_s, is_delivering, milestone.rejected());
  return step;
}

void bind_counted_calls(Execution& execution, const LiveContract& contract, std::uint32_t n) {
  if (execution.has_signed(contract.state.seller(), kExecutive))
    execution.bind(execution.revision_of(usage_key(contract.id, n)));
}

void write_contract(Execution& execution, LiveContract& contract, std::uint16_t effect_type,
                    const google::protobuf::Message& effect, OpenItems& open_items) {
  contract.state.set_status(status_of(contract.state));
  if (std::ranges::all_of(contract.state.milestones(), has_ended))
    release_parties(execution, contract, open_items);
  execution.change(contract_key(contract.id), effect_type, effect, contract.state);
}

}  // namespace circula::ledger
