// Parameters, paging and access checks that GET /v1/tasks and GET /v1/duties share.
#pragma once

#include "ledger/state/task.h"
#include "node/api/access.h"
#include "node/api/context.h"
#include "node/views/related_lists.h"

namespace circula::node::api {

struct TaskQuery {
  std::string actor, waiter;  // at most one
  ledger::SubjectKey object;
  views::Name object_name;
  std::vector<ledger::SubjectKind> kinds;
  std::size_t limit = 0;
  std::optional<std::int64_t> changed_since_s;
  std::optional<views::RelatedPlace> after;

  [[nodiscard]] const std::string& party() const { return actor.empty() ? waiter : actor; }
};
[[nodiscard]] ledger::Result<TaskQuery> parse_task_query(const Backend& backend, const Caller& caller,
                                                         const Request& request);

// The cursor is a log index, because a key could identify a subject that the caller cannot read. A page therefore
// ends between log entries.
struct TaskPage {
  std::vector<views::RelatedPlace> places;
  std::optional<std::uint64_t> cursor;
};
// Only visible subjects count, so that the cursor reveals no others.
[[nodiscard]] ledger::Result<TaskPage> read_task_page(
    const ledger::WriteBehind& rows, std::span<const views::RelatedList> lists, const TaskQuery& query,
    const std::function<bool(const ledger::SubjectKey&)>& is_visible);
[[nodiscard]] std::string next_task_page(std::string_view path, const Request& request, std::uint64_t cursor);

// Other callers page only through their own lists, which do not reveal how many private subjects others have.
[[nodiscard]] bool supervises_members(const Caller& caller);

// Those of the query's kinds that have subjects with possible duties. Empty before the rules have duties.
[[nodiscard]] ledger::Result<std::vector<ledger::SubjectKind>> kinds_with_duties(
    const Backend& backend, const ledger::WriteBehind& rows, const TaskQuery& query);
// The list in which to look for an organisation's duties on subjects with several obligors. A sharing request names
// both of them, so nobody needs to page through the requests of others.
[[nodiscard]] inline views::Name joint_duties_list(ledger::SubjectKind kind, const std::string& oid) {
  return kind == ledger::SubjectKind::kShare ? oid : views::owed_by({});
}
[[nodiscard]] bool may_read_duty(const Caller& caller, const ledger::SubjectKey& subject,
                                 const ledger::Duty& duty);

}  // namespace circula::node::api
