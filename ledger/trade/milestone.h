// Milestones of a contract on the exchange: signed -> funded -> delivering -> delivered -> accepted ->
// settled. A delivery that was rejected goes back to delivering; one that nobody judges in time counts as
// accepted. A milestone of a deal for nothing needs no money and ends closed with its acceptance.
//
// Rules read times, not flags: live_contract() shows a contract as it counts at ledger time, also while the
// due work that will write it down still waits.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ledger/money/account.h"
#include "ledger/trade/contract.h"

namespace circula::ledger {

inline constexpr std::uint32_t kAcceptanceDaysMax = 90;
inline constexpr std::uint32_t kCureDaysMax = 90;
inline constexpr std::uint32_t kCureDaysDefault = 10;

// Due work: deliveries that count as accepted.
inline constexpr std::uint16_t kDueDeemedAcceptance = 2201;

using OpenItems = std::map<std::string, int>;  // by oid, for adjust_open_items()

struct LiveContract {
  ShortId id{};
  proto::ContractState state;

  [[nodiscard]] bool is_free() const { return state.total_minor() == 0; }
  // Whether it was bought under a standing offer.
  [[nodiscard]] bool is_purchase() const { return state.order() == id.text(); }
  [[nodiscard]] Venue venue() const { return {state.exchange(), state.currency()}; }
};

// A contract of the exchange as it counts now: E_FORMAT, E_NOT_FOUND, and E_TERMS for one off the exchange.
[[nodiscard]] Result<LiveContract> live_contract(Execution& execution, const std::string& id,
                                                 const std::string& field);
// The exchange that signs for those who share its income (successors.h).
[[nodiscard]] std::string exchange_of(Execution& execution, const proto::ContractState& contract);
// Its n-th milestone: E_NOT_FOUND.
[[nodiscard]] Result<proto::MilestoneState*> find_milestone(LiveContract& contract, std::uint32_t n,
                                                            const std::string& field);

// Of the n-th milestone of a subscription, whose seller then has the days of cure to complete it.
[[nodiscard]] inline std::int64_t period_end(const proto::ContractState& contract, std::uint32_t n) {
  return contract.milestones(static_cast<int>(n) - 1).due_s() - std::int64_t{contract.cure_days()} * 86'400;
}
[[nodiscard]] bool has_ended(const proto::MilestoneState& milestone);
// Whether the milestone's latest delivery is complete, and has not been rejected.
[[nodiscard]] bool has_standing_delivery(const proto::MilestoneState& milestone);
// No money, delivery or acceptance hangs on it yet.
[[nodiscard]] bool is_untouched(const proto::MilestoneState& milestone);

void accept_milestone(const LiveContract& contract, proto::MilestoneState& milestone, std::int64_t at_s,
                      bool deemed);
// Accepts the deliveries that nobody has judged in time, and returns their numbers. Extends the period after an outage
// or a freeze.
std::vector<std::uint32_t> deem_accepted(Execution& execution, LiveContract& contract);

// Writes the contract after an effect. With its last milestone it ends: its agreements and parties are free,
// and a licence that nothing was accepted under is terminated.
void write_contract(Execution& execution, LiveContract& contract, std::uint16_t effect_type,
                    const google::protobuf::Message& effect, OpenItems& open_items);

// For a start or a rejection. From rules 3, its time is stored in `accept_until_s`, because the released message cannot
// gain a field, and that one is unused in this status.
void set_delivering(const Execution& execution, proto::MilestoneState& milestone);
// The last start, completion or rejection of the milestone's delivery. Empty if there was none, or no such milestone.
[[nodiscard]] Revision last_delivery_step(const LiveContract& contract, std::uint32_t n);
// For a record by which the seller gives up income: binds the calls that have been counted in the month.
void bind_counted_calls(Execution& execution, const LiveContract& contract, std::uint32_t n);

}  // namespace circula::ledger
