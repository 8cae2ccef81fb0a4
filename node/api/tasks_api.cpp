// GET /v1/tasks: pending actions (docs/reference/api.md, "Subjects"). The index of open subjects supplies the
// candidates. Their tasks are computed for each request, because they depend on ledger time.
#include <algorithm>
#include <boost/json/array.hpp>

#include "crypto/try.h"
#include "ledger/members/identity.h"
#include "ledger/members/successors.h"
#include "ledger/tasks.h"
#include "ledger/trade/bill.pb.h"
#include "node/api/access.h"
#include "node/api/context.h"
#include "node/api/follow_ups.h"
#include "node/api/health_view.h"
#include "node/api/parameters.h"
#include "node/api/registrars_work.h"
#include "node/api/subject_view.h"
#include "node/api/task_query.h"
#include "node/api/task_waits.h"
#include "node/api/views.h"
#include "node/views/related_lists.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::SubjectKey;
using ledger::SubjectKind;

bool is_of_kind(const Backend& backend, const std::string& oid, ledger::proto::OrgKind kind) {
  const auto organisation = read<ledger::proto::OrgState>(backend, ledger::org_key(oid));
  return organisation && ledger::has_kind(*organisation, kind);
}

// An institution also has the tasks of its predecessors.
std::set<views::Name> private_lists(const Backend& backend, const std::string& oid, SubjectKind kind) {
  namespace proto = ledger::proto;
  // A bank that leaves names no successor: each exchange's next bank completes its payouts.
  if (kind == SubjectKind::kPayout && is_of_kind(backend, oid, proto::ORG_KIND_BANK))
    return {views::Name(views::kWithTasks)};
  // A dispute does not name the regulators that can replace its forum, nor a seizure those that can stop it.
  if ((kind == SubjectKind::kDispute || kind == SubjectKind::kSeizure) &&
      is_of_kind(backend, oid, proto::ORG_KIND_REGULATOR))
    return {views::Name(views::kWithTasks)};
  std::set<views::Name> names{oid};
  const auto all =
      read<proto::Successors>(backend, ledger::config_key("successors")).value_or(proto::Successors());
  for (const auto& row : all.successors()) {
    if (ledger::successor_of(all, row.oid(), row.duty()) == oid) names.insert(row.oid());
  }
  return names;
}

// The narrowest index lists that contain all matches of one kind.
std::set<views::Name> task_lists(const Backend& backend, const Caller& caller, const TaskQuery& query,
                                 SubjectKind kind) {
  namespace proto = ledger::proto;
  const bool is_public = visibility_of(kind) == Visibility::public_;
  if (!is_public && !supervises_members(caller))
    return caller.oid().empty() ? std::set<views::Name>() : private_lists(backend, caller.oid(), kind);
  if (!query.object.empty()) return {query.object_name};
  if (query.actor.empty()) return {views::Name(views::kWithTasks)};
  const bool is_application = kind == SubjectKind::kAsset || kind == SubjectKind::kProduct;
  if (is_application && !is_of_kind(backend, query.actor, proto::ORG_KIND_REGISTRAR)) return {query.actor};
  // Their tasks are for the organisations that they name.
  if (kind == SubjectKind::kAttestation || kind == SubjectKind::kOffer) return {query.actor};
  if (is_public) return {views::Name(views::kWithTasks)};
  return private_lists(backend, query.actor, kind);
}

struct TaskCandidates {
  std::vector<SubjectKey> keys;
  std::optional<std::uint64_t> cursor;
  bool is_object_open = false;
};

// Every licence can have duties, so these are listed only for one organisation or one object.
ledger::Result<std::vector<views::RelatedList>> candidate_lists(const Backend& backend, const Caller& caller,
                                                                const TaskQuery& query,
                                                                const ledger::WriteBehind& rows) {
  std::vector<views::RelatedList> lists;
  for (const SubjectKind kind : query.kinds) {
    CIRCULA_TRY(const auto any,
                views::related_places(rows, {views::Name(views::kWithTasks), kind, true}, {}, 1));
    if (any.empty()) continue;
    for (const views::Name& name : task_lists(backend, caller, query, kind))
      lists.push_back({name, kind, true});
  }
  if (query.actor.empty() || !caller.may_read({query.actor})) return lists;
  CIRCULA_TRY(const auto kinds, kinds_with_duties(backend, rows, query));
  for (const SubjectKind kind : kinds)
    lists.insert(lists.end(),
                 {{views::owed_by(query.actor), kind}, {joint_duties_list(kind, query.actor), kind}});
  return lists;
}

ledger::Result<TaskCandidates> task_candidates(const Backend& backend, const Caller& caller,
                                               const TaskQuery& query, const ledger::WriteBehind& rows) {
  CIRCULA_TRY(const auto lists, candidate_lists(backend, caller, query, rows));
  CIRCULA_TRY(const auto listed,
              read_task_page(rows, lists, query, std::bind_front(&Caller::may_read_subject, &caller)));
  const bool is_scoped = caller.is_regulator_in_part() && query.actor.empty() && query.object.empty();
  TaskCandidates page{{}, listed.cursor};
  // The object itself bypasses the index, which lacks changes that are not final yet.
  if (!query.object.empty() && !query.after && caller.may_read_subject(query.object) &&
      std::ranges::count(query.kinds, ledger::kind_of(query.object)) != 0) {
    CIRCULA_TRY(const auto subject, backend.subject(query.object));
    const auto openness = subject ? ledger::openness_of(query.object, subject->fields) : ledger::Openness();
    page.is_object_open = openness.is_open;
    if (openness.is_open || openness.obligor) page.keys.push_back(query.object);
  }
  for (const views::RelatedPlace& place : listed.places) {
    const SubjectKind kind = ledger::kind_of(place.key);
    if (!query.object.empty()) {
      CIRCULA_TRY(const bool matches, views::is_listed(rows, {query.object_name, kind}, place));
      if (!matches || place.key == query.object) continue;
    }
    if (is_scoped && views::is_for_registrars(kind) && !looks_after(backend, caller)(place.key)) continue;
    page.keys.push_back(place.key);
  }
  return page;
}

boost::json::object task_view(const ledger::Task& task, std::uint64_t now_ms) {
  boost::json::object view{{"action", task.action},
                           {"optional", task.optional},
                           {"overdue", task.due_ms != 0 && task.due_ms <= now_ms}};
  view["actors"] = boost::json::array(task.actors.begin(), task.actors.end());
  if (!task.role.empty()) view["role"] = task.role;
  if (task.milestone != 0) view["milestone"] = task.milestone;
  if (task.due_ms != 0) put_time(view, "due", task.due_ms);
  if (!task.otherwise.empty()) view["otherwise"] = task.otherwise;
  if (!task.scope.empty()) {
    boost::json::object& scope = view["scope"].emplace_object();
    for (const auto& [field, value] : task.scope) scope[field] = value;
  }
  if (!task.permitted) view["blocked"] = refusal_view(task.permitted.error());
  if (task.cause) view["cause"] = refusal_view(*task.cause);
  return view;
}

boost::json::object task_with_bill(const Backend& backend, const SubjectKey& key, const ledger::Task& task,
                                   std::uint64_t now_ms) {
  boost::json::object view = task_view(task, now_ms);
  if (task.milestone == 0 || ledger::kind_of(key) != SubjectKind::kContract) return view;
  if (const auto bill = read<ledger::proto::BillState>(
          backend, ledger::bill_key(key.substr(key.find('/') + 1), task.milestone)))
    view["bill_minor"] = std::to_string(bill->amount_minor());
  return view;
}

void add_open_duties(const Caller& caller, const TaskQuery& query, const SubjectKey& key,
                     const std::vector<ledger::Duty>& duties, std::uint64_t now_ms,
                     boost::json::array& tasks) {
  for (const ledger::Duty& duty : duties) {
    if (duty.done_s != 0 || (!query.actor.empty() && duty.owed_by != query.actor) ||
        !may_read_duty(caller, key, duty))
      continue;
    boost::json::object view = task_view({.action = duty.action,
                                          .actors = {duty.owed_by},
                                          .due_ms = ledger::ledger_ms(duty.due_s),
                                          .otherwise = "reported_overdue",
                                          .permitted = duty.permitted},
                                         now_ms);
    if (!duty.occasion.empty()) view["occasion"] = duty.occasion;
    tasks.push_back(std::move(view));
  }
}

// The state does not mark recovery keys, so these tasks come from the node's health findings.
ledger::Result<boost::json::array> recovery_tasks(const Backend& backend, const TaskQuery& query,
                                                  std::uint64_t now_ms) {
  boost::json::array subjects;
  if (query.after || std::ranges::count(query.kinds, SubjectKind::kKey) == 0) return subjects;
  for (const Finding& finding : backend.health().findings) {
    const auto& recovery = finding.recovery;
    if (!recovery || !recovery->is_pending(now_ms)) continue;
    const SubjectKey key = "key/" + recovery->public_key;
    if (!query.object.empty() && query.object != key) continue;
    ledger::Task task{.action = "review_recovery",
                      .actors = {recovery->institution},
                      .due_ms = recovery->valid_from_ms,
                      .otherwise = "key_valid"};
    if (!query.actor.empty() && query.actor != recovery->institution) {
      if (!is_of_kind(backend, query.actor, ledger::proto::ORG_KIND_REGULATOR)) continue;
      task.actors.push_back(query.actor);
    }
    CIRCULA_TRY(const auto subject, backend.subject(key));
    if (!subject) continue;
    boost::json::object view = subject_reference(backend, key);
    put_fields(view, backend, key, *subject);
    view["id"] = recovery->public_key;
    view["recovery"] = finding_view(finding)["recovery"];
    view["tasks"].emplace_array().push_back(task_view(task, now_ms));
    subjects.push_back(std::move(view));
  }
  return subjects;
}

// The first page of an actor also gets the subjects of its follow-ups. Few subjects need the views after the index has
// been read, so the others are computed without holding them.
ledger::Result<std::vector<ledger::SubjectTasks>> page_tasks(const Backend& backend, const Caller& caller,
                                                             const TaskQuery& query, views::HeldViews& rows,
                                                             std::uint64_t now_ms,
                                                             std::vector<SubjectKey>& keys) {
  std::vector<FollowUp> further;
  if (!query.actor.empty() && !query.after && caller.may_read({query.actor})) {
    CIRCULA_TRY(further, follow_ups(backend, rows, query, now_ms));
    std::erase_if(further, [&](const FollowUp& one) { return !caller.may_read_subject(one.subject); });
  }
  for (const FollowUp& one : further) {
    if (std::ranges::count(keys, one.subject) == 0) keys.push_back(one.subject);
  }
  const bool can_wait = std::ranges::any_of(keys, [](const SubjectKey& key) {
    return ledger::kind_of(key) == SubjectKind::kPayout || ledger::kind_of(key) == SubjectKind::kMandate;
  });
  if (!can_wait) rows.release();
  CIRCULA_TRY(auto found, ledger::find_tasks(backend.genesis(), backend.reader(), now_ms, keys,
                                             query.actor.empty() ? caller.oid() : query.actor));
  if (can_wait) {
    for (ledger::SubjectTasks& one : found) {
      CIRCULA_TRY(hold_back_tasks(backend, caller, rows, now_ms, one));
    }
    rows.release();
  }
  for (FollowUp& one : further)
    found[static_cast<std::size_t>(std::ranges::find(keys, one.subject) - keys.begin())].tasks.push_back(
        std::move(one.task));
  return found;
}

Answer list_tasks(const Backend& backend, const Request& request, views::HeldViews& rows) {
  const Caller caller = Caller::of(backend, request.caller);
  CIRCULA_TRY(const auto query, parse_task_query(backend, caller, request));
  CIRCULA_TRY(auto page, task_candidates(backend, caller, query, rows));
  const std::uint64_t now_ms = backend.status().ledger_time_ms;
  CIRCULA_TRY(const auto found, page_tasks(backend, caller, query, rows, now_ms, page.keys));
  boost::json::object answer;
  put_time(answer, "ledger_time", now_ms);
  CIRCULA_TRY(auto subjects, recovery_tasks(backend, query, now_ms));
  for (std::size_t at = 0; at < found.size(); ++at) {
    if (found[at].has_faulted) answer["incomplete"] = true;
    boost::json::array tasks;
    for (const ledger::Task& task : found[at].tasks) {
      if (query.actor.empty() || std::ranges::count(task.actors, query.actor) != 0)
        tasks.push_back(task_with_bill(backend, page.keys[at], task, now_ms));
    }
    const bool is_object = page.keys[at] == query.object;
    if (is_object || !query.actor.empty())
      add_open_duties(caller, query, page.keys[at], found[at].duties, now_ms, tasks);
    if (tasks.empty() && !(is_object && page.is_object_open)) continue;
    boost::json::object view = subject_reference(backend, page.keys[at]);
    put_fields(view, backend, page.keys[at], found[at].subject);
    view["tasks"] = std::move(tasks);
    subjects.push_back(std::move(view));
  }
  answer["subjects"] = std::move(subjects);
  if (page.cursor) answer["next"] = next_task_page("/v1/tasks", request, *page.cursor);
  return json_answer(answer);
}

}  // namespace

Routes task_routes(const ContextPtr& context) {
  return {
      {Method::get,
       "/v1/tasks",
       Visibility::public_,
       {"listTasks", "List pending actions with their actors and deadlines", "Tasks"},
       when_followed(context, std::bind_front(list_tasks, std::cref(context->backend)), ReadQueue::kTasks),
       {{"for", "the code of the organisation that can act"},
        {"of", "the key of an object; includes the subjects that refer to it"},
        {"kind", "comma-separated subject kinds"},
        {"changed_since",
         "with `for`: include the changes of shares from this time on, instead of the last 30 days"},
        {"limit", "the number of open subjects to examine", "Limit"},
        {"cursor", "of the page before"}},
       {},
       {Code::E_CURSOR, Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}}};
}

}  // namespace circula::node::api
