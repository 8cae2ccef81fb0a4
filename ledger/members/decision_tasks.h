// The tasks of a governance proposal. Missing approvals are found by running the rule's own quorum check, `decide`,
// with hypothetical ones.
#pragma once

#include "ledger/format/membership.h"
#include "ledger/members/quorum.h"
#include "ledger/state/task.h"

namespace circula::ledger {

template <class State>
bool is_open_decision(const State& decision) {
  return decision.status() == proto::DECISION_STATUS_OPEN;
}

template <class State, auto decide>
void add_decision_tasks(Execution& execution, const State& decision, TaskList& list) {
  if (!check_open(execution, decision, {})) return;
  const auto lacks_quorum_with = [&](std::set<std::string> agreed) {
    agreed.insert(decision.agreed().begin(), decision.agreed().end());
    State trial = decision;
    trial.mutable_agreed()->Assign(agreed.begin(), agreed.end());
    const auto outcome = decide(execution, trial);
    return !outcome && outcome.error().code == Code::E_QUORUM;
  };
  const auto has_agreed = [&](const std::string& oid) {
    return std::ranges::binary_search(decision.agreed(), oid);
  };
  std::set<std::string> all_voters, voters, regulators;
  const proto::Configuration nodes = members_now(execution);
  for (const proto::Member& node : nodes.members()) {
    if (!has_valid_vote(execution, node)) continue;
    all_voters.insert(node.oid());
    if (!has_agreed(node.oid())) voters.insert(node.oid());
  }
  for (const std::string& oid : execution.chain().chain.regulators()) {
    if (!has_agreed(oid) && is_active_kind(execution, oid, {proto::ORG_KIND_REGULATOR}) &&
        !is_recused(execution, decision, oid))
      regulators.insert(oid);
  }

  const auto outcome = decide(execution, decision);
  const Code code = outcome ? Code::E_OK : outcome.error().code;
  Task task{.action = "agree",
            .due_ms = decision.proposed_at_ms() + execution.parameters().record_lifetime_max_ms(),
            .otherwise = "proposal_expires"};
  if (code == Code::E_QUORUM) {
    std::set<std::string> needed;
    if (lacks_quorum_with(voters)) needed = regulators;
    if (lacks_quorum_with(needed)) needed.merge(voters);
    task.actors.assign(needed.begin(), needed.end());
  } else if (code != Code::E_TOO_SOON) {
    task.action = "enact";
    task.actors = {decision.proposed_by()};
    // A proposer may have lost its nodes since.
    if (!std::ranges::contains(nodes.members(), decision.proposed_by(), &proto::Member::oid) &&
        !is_active_kind(execution, decision.proposed_by(),
                        {proto::ORG_KIND_EXCHANGE, proto::ORG_KIND_REGULATOR}))
      task.actors.assign(all_voters.begin(), all_voters.end());
    if (!outcome) task.permitted = outcome.error();
  }
  if (!task.actors.empty()) list.add(std::move(task));
  if (regulators.empty() || execution.time_ms() >= veto_deadline_ms(execution, decision)) return;
  list.add({.action = "object",
            .actors = {regulators.begin(), regulators.end()},
            .due_ms = veto_deadline_ms(execution, decision),
            .otherwise = code == Code::E_TOO_SOON ? "proposal_enacted" : "",
            .optional = true});
}

template <class State, auto decide>
void decision_tasks(TaskList& list) {
  task_rule<State, is_open_decision<State>, add_decision_tasks<State, decide>>(list);
}

}  // namespace circula::ledger
