#include "ledger/trade/contract_tasks.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/product.pb.h"
#include "ledger/members/suspension.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/monthly.h"
#include "ledger/trade/settlement.h"
#include "ledger/trade/settlement_exchange.h"
#include "ledger/trade/side_checks.h"

namespace circula::ledger {
namespace {

Result<void> permit_under_licence(Execution& execution, Action action, const ShortId& contract) {
  CIRCULA_TRY(check_not_over(execution, contract, {}));
  return permit_on_contract(execution, action, contract, {});
}

// The seller's task in a funded month, which replaces the task to deliver. It appears when the count is possible.
void add_counting_task(const Execution& execution, const proto::MilestoneState& milestone, Task task,
                       TaskList& list) {
  const bool is_started = milestone.status() == proto::CONTRACT_STATUS_DELIVERING;
  if (!check_count_time(milestone, is_started, execution.time_s())) return;
  task.action = "start_metering";
  if (is_started) {
    task.since_s = milestone.due_s();
    task.action = "final_count";
    task.otherwise = "buyer_may_close";
    task.permitted = {};
  }
  list.add(std::move(task));
}

// Calls are served only in a funded month, so its hold is due before it starts. One that passed unfunded had no calls.
void schedule_month_funding(const Execution& execution, const proto::ContractState& contract,
                            const proto::MilestoneState& milestone, Task& task) {
  constexpr Seconds kLeadTime = 10 * kSecondsPerDay;
  const Period month = month_around(milestone.due_s());
  const Seconds now = execution.time_s();
  task.optional = now < month.from - kLeadTime || now >= month.to;
  if (contract.signed_at_s() >= month.from || now >= month.to) return;
  task.due_ms = ledger_ms(month.from);
  task.otherwise = "month_not_served";
}

// A negotiated subscription follows the schedule that the rules enforce in a purchase.
bool has_periods(Execution& execution, const LiveContract& contract) {
  if (contract.is_purchase()) return true;
  const auto licence = execution.must_read<proto::LicenceState>(licence_key(contract.id));
  const auto version = execution.read<proto::ProductVersionState>(
      product_key(short_id(licence.product()), licence.product_version()));
  return version && version->description().unit() == proto::PRODUCT_UNIT_MONTH;
}

// A period starts after the snapshot and the previous period, and is completed after its own end.
void schedule_period(Execution& execution, const LiveContract& contract, std::uint32_t n, Task& task) {
  const bool starts = task.action == "deliver";
  if (n < 2 || (!starts && task.action != "finish") || !has_periods(execution, contract)) return;
  const proto::MilestoneState& snapshot = contract.state.milestones(0);
  task.since_s =
      starts && n == 2 ? snapshot.delivered_at_s() : period_end(contract.state, starts ? n - 1 : n);
  task.is_upcoming =
      execution.time_s() < task.since_s || (snapshot.delivered_at_s() == 0 && !has_ended(snapshot));
}

bool has_nothing_funded(const proto::ContractState& state) {
  return std::ranges::all_of(state.milestones(),
                             [](const auto& one) { return is_untouched(one) || has_ended(one); });
}

// A purchase cannot be funded again, nor can its periods start without the snapshot.
bool is_stranded(const LiveContract& contract, const proto::MilestoneState& milestone) {
  const proto::MilestoneState& snapshot = contract.state.milestones(0);
  return contract.is_purchase() &&
         ((is_untouched(milestone) && !contract.is_free()) ||
          (!is_metered(milestone) && has_ended(snapshot) && snapshot.delivered_at_s() == 0));
}

void add_ending_task(Execution& execution, const LiveContract& contract, std::uint32_t n,
                     const proto::MilestoneState& milestone, TaskList& list) {
  const proto::ContractState& state = contract.state;
  const bool cannot_continue = is_stranded(contract, milestone);
  std::vector<std::string> sides{state.seller(), state.buyer()};
  std::erase_if(sides, [&](const auto& side) {
    return !cannot_continue && (!was_failed(execution, milestone, contract, side, execution.time_s()) ||
                                (side == state.buyer() && !permit_reclaim(execution, contract, n, {})));
  });
  if (sides.empty()) return;
  // Terminating would also end the later months of a metered contract, whose unused holds expire.
  const bool frees_money = !is_untouched(milestone) && !contract.is_free() && sides.back() == state.buyer();
  const Seconds missed_s = std::max(milestone.due_s(), milestone.cure_until_s());
  list.add({.action = "end",
            .actors = std::move(sides),
            .optional = is_metered(milestone) ? !has_nothing_funded(state) || !cannot_continue
                                              : !frees_money && !cannot_continue,
            .permitted = permit_on_contract(execution, Action::kTerminate, contract.id, {}),
            .since_s = missed_s <= execution.time_s() ? missed_s : 0});
}

void add_performance_tasks(Execution& execution, const LiveContract& contract, std::uint32_t n,
                           const proto::MilestoneState& milestone, TaskList& list) {
  if (is_stranded(contract, milestone)) return;
  const proto::ContractState& state = contract.state;
  const std::int64_t due_s = milestone_deadline(
      execution, contract, milestone.cure_until_s() != 0 ? milestone.cure_until_s() : milestone.due_s());
  const bool needs_hold = is_untouched(milestone) && !contract.is_free();
  Task task{
      .action = needs_hold ? "hold" : "deliver",
      .actors = {needs_hold ? state.buyer() : state.seller()},
      .due_ms = ledger_ms(due_s),
      .otherwise = was_failed(execution, milestone, contract, state.seller(), due_s) ? "either_may_terminate"
                                                                                     : "buyer_may_terminate",
      .permitted =
          permit_under_licence(execution, needs_hold ? Action::kPlaceHold : Action::kDeliver, contract.id)};
  if (milestone.status() == proto::CONTRACT_STATUS_DELIVERING) {
    task.action = milestone.rejected() ? "deliver_again" : "finish";
  } else if (task.permitted) {
    task.permitted = check_buyer_can_receive(execution, contract, {});
  }
  if (milestone.suspended()) task.action = "resume";
  if (task.permitted) task.permitted = check_active_at(execution, task.actors.front(), state.exchange(), {});
  if (task.permitted && task.action == "deliver") {
    const auto licence = execution.must_read<proto::LicenceState>(licence_key(contract.id));
    task.permitted = check_delivery(execution, contract.id, licence.terms().modes(0), {});
  }
  // The buyer may still have to await the seller's time to dispute.
  if (milestone.rejected() && !contract.is_free()) task.otherwise = "redelivery_closed";
  if (contract.is_purchase() && milestone.status() < proto::CONTRACT_STATUS_DELIVERING)
    task.otherwise = "delivery_late";
  if (is_metered(milestone) && needs_hold) schedule_month_funding(execution, state, milestone, task);
  if (is_metered(milestone) && !needs_hold) {
    add_counting_task(execution, milestone, std::move(task), list);
  } else if (!milestone.rejected() || execution.time_s() < due_s) {
    schedule_period(execution, contract, n, task);
    list.add(std::move(task));
  }
  if (is_final_count_overdue(execution, milestone, contract) &&
      permit_closing_month(execution, contract, n, {}))
    list.add({.action = "confirm_count", .actors = {state.buyer()}, .since_s = milestone.due_s()});
}

// Routine sales need no clerk, so the exchange steps in only if the seller keeps the other payees waiting.
void add_purchase_settlement(Execution& execution, const LiveContract& contract,
                             const proto::MilestoneState& milestone, TaskList& list) {
  constexpr Seconds kSellersTime = 10 * kSecondsPerDay;
  Task task{.action = "settle",
            .actors = {contract.state.seller()},
            .due_ms = ledger_ms(milestone.accepted_at_s() + kSellersTime),
            .otherwise = "exchange_settles",
            .permitted = permit_settlement(execution, contract, {})};
  if (execution.time_ms() >= task.due_ms) task.actors.push_back(exchange_of(execution, contract.state));
  list.add(std::move(task));
}

void add_milestone_tasks(Execution& execution, const LiveContract& contract, std::uint32_t n,
                         const proto::MilestoneState& milestone, TaskList& list) {
  const proto::ContractState& state = contract.state;
  if (state.exchange().empty()) {
    list.add({.action = "report",
              .actors = {state.seller(), state.buyer()},
              .permitted = check_reportable(execution, contract.id, state, milestone.amount_minor())});
  } else if (milestone.status() == proto::CONTRACT_STATUS_DELIVERED && is_metered(milestone)) {
    list.add({.action = "confirm_count",
              .actors = {state.buyer()},
              .due_ms = ledger_ms(milestone.accept_until_s()),
              .otherwise = "seller_count_billed"});
  } else if (milestone.status() == proto::CONTRACT_STATUS_DELIVERED) {
    list.add({.action = "accept",
              .actors = {state.buyer()},
              .due_ms = ledger_ms(milestone.accept_until_s()),
              .otherwise = "delivery_accepted"});
  } else if (milestone.status() == proto::CONTRACT_STATUS_ACCEPTED && contract.is_purchase()) {
    add_purchase_settlement(execution, contract, milestone, list);
  } else if (milestone.status() == proto::CONTRACT_STATUS_ACCEPTED) {
    const std::uint64_t due_ms = ledger_ms(settlement_deadline(execution, milestone.accepted_at_s()));
    const auto permitted = permit_settlement(execution, contract, {});
    list.add({.action = "settle",
              .actors = {exchange_of(execution, state)},
              .due_ms = due_ms,
              .otherwise = "seller_may_settle",
              .permitted = permitted});
    list.add({.action = execution.time_ms() < due_ms ? "send_invoice" : "settle_instead",
              .actors = {state.seller()},
              .permitted = permitted});
  } else {
    add_performance_tasks(execution, contract, n, milestone, list);
    add_ending_task(execution, contract, n, milestone, list);
  }
}

bool ends_milestone_hold(const Task& task) {
  return task.action == "end" || task.action == "send_invoice" || task.action.starts_with("settle");
}

bool is_open_contract(const proto::ContractState& state) {
  return !std::ranges::all_of(state.milestones(), has_ended);
}

void add_contract_tasks(Execution& execution, const proto::ContractState& state, TaskList& list) {
  LiveContract contract{list.id(), state};
  deem_accepted(execution, contract);
  list.fields = contract.state.SerializeAsString();
  std::uint32_t number = 0;
  for (const proto::MilestoneState& milestone : contract.state.milestones()) {
    ++number;
    const std::size_t first = list.tasks.size();
    if (!has_ended(milestone)) add_milestone_tasks(execution, contract, number, milestone, list);
    for (Task& task : std::span(list.tasks).subspan(first)) {
      task.milestone = number;
      if (task.permitted && ends_milestone_hold(task))
        task.permitted = execution.permit(Action::kPayOrRepay, Target::of_milestone(contract.id, number), {});
    }
  }
}

}  // namespace

void contract_tasks(TaskList& list) {
  task_rule<proto::ContractState, is_open_contract, add_contract_tasks>(list);
}

}  // namespace circula::ledger
