#include "ledger/tasks.h"

#include "crypto/try.h"
#include "ledger/approvals/approval.pb.h"
#include "ledger/block_run.h"
#include "ledger/chain_context.h"
#include "ledger/members/outage.h"

namespace circula::ledger {
namespace {

// Nothing after a rule fault.
std::optional<TaskList> run_task_rules(const Rules& rules, const SubjectKey& key, const std::string& fields,
                                       Execution* execution, const std::string& candidate) {
  const SubjectFields* row = rules.find_subject_fields(key);
  TaskList list{key, row != nullptr ? row->fields() : nullptr, fields, execution, candidate};
  const auto fault = contain("tasks", [&] {
    for (const Family* family : rules.families()) {
      if (family->tasks != nullptr) family->tasks(list);
    }
  });
  if (fault) return std::nullopt;
  return list;
}

// An outdated draft can never succeed, so its requester gets the only task.
void replace_tasks_of_void_draft(BlockState& state, const ChainContext& chain, TaskList& list) {
  proto::ApprovalState approval;
  if (list.type != proto::ApprovalState::descriptor() || list.tasks.empty() ||
      !approval.ParseFromString(list.fields))
    return;
  const ByteView bytes = crypto::as_bytes(approval.draft());
  SignedRecord draft{bytes, {}, crypto::leaf_hash(bytes)};
  if (!draft.fields.ParseFromString(approval.draft())) return;
  const auto current =
      BlockRun(state, chain, {}, 0, chain.time_ms).check_draft_current(draft, approval.requester());
  if (!current)
    list.tasks = {{.action = "redraft", .actors = {approval.requester()}, .cause = current.error()}};
}

}  // namespace

bool can_be_open(const SubjectKindRow& kind) {
  const SubjectKey key = fmt::format("{}/", kind.prefix);
  const auto list = run_task_rules(rule_book().newest(), key, {}, nullptr, {});
  return !list || list->has_rule;
}

Openness openness_of(const SubjectKey& key, const std::string& fields, const RuleBook& book) {
  const auto list = run_task_rules(book.newest(), key, fields, nullptr, {});
  if (!list) return {.is_open = true, .can_have_tasks = true, .obligor = std::string()};
  return {list->is_open, list->can_have_tasks, list->obligor};
}

std::vector<Task> tasks_of(BlockState& state, const ChainContext& chain, const SubjectKey& key) {
  const SubjectPtr subject = state.subject(key);
  if (!subject) return {};
  Execution execution(state, chain, {.time_ms = chain.time_ms});
  auto list = run_task_rules(chain.rules, key, subject->fields, &execution, {});
  return list ? std::move(list->tasks) : std::vector<Task>();
}

Result<std::vector<SubjectTasks>> find_tasks(const Genesis& genesis, SubjectReader read,
                                             std::uint64_t time_ms, std::span<const SubjectKey> keys,
                                             const std::string& candidate, const RuleBook& book) try {
  BlockState state(std::move(read));
  CIRCULA_TRY(const auto chain, read_current_context(state, genesis, book, time_ms));
  state.changes().secret = NodeSecret();  // for the dry runs of drafts
  std::vector<SubjectTasks> found;
  for (const SubjectKey& key : keys) {
    const SubjectPtr subject = state.subject(key);
    if (!subject) return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", key));
    Execution execution(state, chain, {.time_ms = time_ms});
    auto list = run_task_rules(chain.rules, key, subject->fields, &execution, candidate);
    if (!list) {
      found.push_back({*subject, {}, {}, true});
      continue;
    }
    replace_tasks_of_void_draft(state, chain, *list);
    for (Duty& duty : list->duties) duty.due_s = response_deadline(execution, duty.due_s);
    found.push_back({*subject, std::move(list->tasks), std::move(list->duties)});
    found.back().subject.fields = std::move(list->fields);
  }
  return found;
} catch (const StorageFault& fault) {
  return fault.error;
}

}  // namespace circula::ledger
