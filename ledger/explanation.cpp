#include "ledger/explanation.h"

#include <algorithm>
#include <boost/json.hpp>

#include "ledger/consequences/record_changes.h"
#include "ledger/hazards/hazards.h"
#include "ledger/tasks.h"
#include "ledger/trade/renewal.h"

namespace circula::ledger {
namespace {

using enum Consequence::Kind;

// Anybody can ask for a dry run, and one freeze can change hundreds of titles.
constexpr std::size_t kSubjectsWithTasksMax = 16;
constexpr std::size_t kConsequencesMax = 64;

using TasksBySubject = std::map<SubjectKey, std::vector<Task>>;

bool can_have_tasks(const SubjectKey& key) {
  static const std::set<SubjectKind> kinds = [] {
    std::set<SubjectKind> open;
    for (const SubjectKindRow& row : subject_kinds()) {
      if (can_be_open(row)) open.insert(row.kind);
    }
    return open;
  }();
  return kinds.contains(kind_of(key));
}

// A contract's tasks also depend on its holds and counts, and an application's on its title.
std::set<SubjectKey> subjects_with_tasks(const Execution& execution) {
  std::vector<SubjectKey> keys;
  for (const AppliedEffect& effect : execution.effects()) {
    keys.push_back(effect.subject);
    if (kind_of(effect.subject) == SubjectKind::kTitle)
      keys.insert(keys.end(),
                  {asset_key(key_part(effect.subject, 1)), product_key(key_part(effect.subject, 1))});
  }
  std::ranges::copy(execution.touched_of_parties(), std::back_inserter(keys));
  std::set<SubjectKey> chosen;
  for (const SubjectKey& key : keys) {
    if (chosen.size() < kSubjectsWithTasksMax && can_have_tasks(key)) chosen.insert(key);
  }
  return chosen;
}

TasksBySubject tasks_now(BlockState& state, const ChainContext& chain, const std::set<SubjectKey>& keys) {
  TasksBySubject tasks;
  for (const SubjectKey& key : keys) tasks[key] = tasks_of(state, chain, key);
  return tasks;
}

boost::json::object task_values(const Task& task) {
  boost::json::object values{{"action", task.action}, {"milestone", task.milestone}};
  if (!task.actors.empty()) values["actors"] = boost::json::array(task.actors.begin(), task.actors.end());
  if (!task.role.empty()) values["role"] = task.role;
  if (task.due_ms != 0) values["due_s"] = std::to_string(task.due_ms / 1000);
  if (!task.otherwise.empty()) values["otherwise"] = task.otherwise;
  return values;
}

bool is_same_step(const Task& one, const Task& other) {
  return one.action == other.action && one.milestone == other.milestone;
}

// The earliest deadline of the signers' tasks that the record completes.
void add_deadline(RecordChanges& changes, const TasksBySubject& before, const TasksBySubject& after) {
  const auto is_signer = [&](const std::string& oid) { return changes.signers.contains(oid); };
  const Task* first = nullptr;
  SubjectKey subject;
  for (const auto& [key, tasks] : before) {
    for (const Task& task : tasks) {
      if (task.due_ms == 0 || (first != nullptr && first->due_ms <= task.due_ms) ||
          (task.role.empty() && std::ranges::none_of(task.actors, is_signer)) ||
          std::ranges::any_of(after.at(key), std::bind_front(is_same_step, task)))
        continue;
      first = &task;
      subject = key;
    }
  }
  if (first == nullptr) return;
  boost::json::object values = task_values(*first);
  values["overdue"] = first->due_ms <= changes.now.time_ms();
  changes.add(kDeadline, "deadline", subject, std::move(values));
}

// The tasks that the record creates, unblocks or reschedules. Of an action's milestones, only the first.
void add_next_steps(RecordChanges& changes, const TasksBySubject& before, const TasksBySubject& after) {
  for (const auto& [key, tasks] : after) {
    std::set<std::string_view> actions;
    for (const Task& task : tasks) {
      const auto is_unchanged = [&](const Task& old) {
        return is_same_step(old, task) && old.permitted && old.due_ms == task.due_ms;
      };
      if (!task.optional && !task.is_upcoming && task.permitted &&
          std::ranges::none_of(before.at(key), is_unchanged) && actions.insert(task.action).second)
        changes.add(kNext, "task", key, task_values(task));
    }
  }
}

}  // namespace

void commit_explained(BlockState& state, const LogIndex& index, const MonthlyContracts& monthly,
                      Execution& execution, DryRun& run) {
  const ChainContext& chain = execution.chain();
  Execution now(state, chain, {.time_ms = execution.time_ms()});
  SubscriptionFinder subscriptions(state, monthly);
  RecordChanges changes{now, subscriptions, execution.new_id(), {}};
  for (const Signer& signer : execution.signers()) changes.signers.insert(signer.oid);
  for (const Requirement& required : execution.requirements()) changes.signers.insert(required.oid);
  for (const AppliedEffect& effect : execution.effects()) {
    const SubjectPtr old = state.subject(effect.subject);
    changes.rows.push_back({effect.subject, old ? std::optional(old->fields) : std::nullopt});
  }
  const std::set<SubjectKey> watched = subjects_with_tasks(execution);
  const TasksBySubject before = tasks_now(state, chain, watched);
  execution.commit();
  const TasksBySubject after = tasks_now(state, chain, watched);

  for (const auto find : {find_counts, find_money, find_replaced_values, find_irreversible, find_paid_terms,
                          find_remaining_freezes, find_unfrozen_titles})
    (void)contain("consequences", [&] { find(changes); });
  add_deadline(changes, before, after);
  add_next_steps(changes, before, after);
  std::ranges::stable_sort(changes.found, {}, &Consequence::kind);
  changes.found.resize(std::min(changes.found.size(), kConsequencesMax));
  run.consequences = std::move(changes.found);
  if (contain("hazards", [&] { run.hazards = find_hazards(changes, {state, index}); }))
    run.hazards = {
        {"unchecked", "the node failed to check this record for hazards; report this to its operator"}};
}

void drop_taken_steps(BlockState& state, const ChainContext& chain, std::span<DryRun> runs) {
  if (runs.empty()) return;
  for (DryRun& run : runs.first(runs.size() - 1)) {
    std::erase_if(run.consequences, [&](const Consequence& step) {
      const auto is_this = [&](const Task& task) {
        return task.permitted && task_values(task) == step.values;
      };
      return step.code == "task" &&
             std::ranges::none_of(tasks_of(state, chain, step.subjects.front()), is_this);
    });
  }
}

}  // namespace circula::ledger
