// Runs the families' task functions (state/task.h). A rule fault affects only its own subject. Thread rule: any thread.
#pragma once

#include "ledger/families.h"
#include "ledger/format/genesis.h"
#include "ledger/state/task.h"

namespace circula::ledger {

struct Openness {
  bool is_open = false;
  bool can_have_tasks = false;
  Obligor obligor = {};
  bool has_own_duties = false;
};
// After a rule fault the subject counts as open, so that it stays in the lists and find_tasks() reports the fault.
[[nodiscard]] Openness openness_of(const SubjectKey& key, const std::string& fields,
                                   const RuleBook& book = rule_book());
// Whether any family has a task rule for this kind.
[[nodiscard]] bool can_be_open(const SubjectKindRow& kind);

struct SubjectTasks {
  Subject subject;  // with its fields as of the requested time
  std::vector<Task> tasks;
  std::vector<Duty> duties;
  bool has_faulted = false;          // its tasks and duties are unknown
  std::vector<Task> reminders = {};  // see reminders/reminders.h
};

// The tasks of one subject in a state that is being changed. Empty if it does not exist, or after a rule fault.
[[nodiscard]] std::vector<Task> tasks_of(BlockState& state, const ChainContext& chain, const SubjectKey& key);

// One result for each key. `candidate` is described in TaskList, and may be empty. E_NOT_FOUND.
[[nodiscard]] Result<std::vector<SubjectTasks>> find_tasks(const Genesis& genesis, SubjectReader read,
                                                           std::uint64_t time_ms,
                                                           std::span<const SubjectKey> keys,
                                                           const std::string& candidate,
                                                           const RuleBook& book = rule_book());

}  // namespace circula::ledger
