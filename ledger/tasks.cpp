#include "ledger/tasks.h"

#include "crypto/try.h"
#include "ledger/chain_context.h"

namespace circula::ledger {
namespace {

TaskList run_task_rules(const Rules& rules, const SubjectKey& key, const std::string& fields,
                        Execution* execution, const std::string& candidate) {
  const SubjectFields* row = rules.find_subject_fields(key);
  TaskList list{key, row != nullptr ? row->fields() : nullptr, fields, execution, candidate};
  for (const Family* family : rules.families()) {
    if (family->tasks != nullptr) family->tasks(list);
  }
  return list;
}

}  // namespace

bool can_be_open(const SubjectKindRow& kind) {
  return run_task_rules(rule_book().newest(), fmt::format("{}/", kind.prefix), {}, nullptr, {}).has_rule;
}

Openness openness_of(const SubjectKey& key, const std::string& fields) {
  const TaskList list = run_task_rules(rule_book().newest(), key, fields, nullptr, {});
  return {list.is_open, list.can_have_tasks, list.obligor};
}

Result<std::vector<SubjectTasks>> find_tasks(const Genesis& genesis, SubjectReader read,
                                             std::uint64_t time_ms, std::span<const SubjectKey> keys,
                                             const std::string& candidate, const RuleBook& book) try {
  BlockState state(std::move(read));
  CIRCULA_TRY(const auto chain, read_current_context(state, genesis, book, time_ms));
  std::vector<SubjectTasks> found;
  for (const SubjectKey& key : keys) {
    const SubjectPtr subject = state.subject(key);
    if (!subject) return error(Code::E_NOT_FOUND, fmt::format("{} does not exist", key));
    Execution execution(state, chain, {.time_ms = time_ms});
    TaskList list = run_task_rules(chain.rules, key, subject->fields, &execution, candidate);
    found.push_back({*subject, std::move(list.tasks), std::move(list.duties)});
    found.back().subject.fields = std::move(list.fields);
  }
  return found;
} catch (const StorageFault& fault) {
  return fault.error;
}

}  // namespace circula::ledger
