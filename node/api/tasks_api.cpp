// GET /v1/tasks: pending actions (docs/reference/api.md, "Subjects"). The index of open subjects supplies the
// candidates. Their tasks are computed for each request, because they depend on ledger time.
#include <algorithm>
#include <boost/json/array.hpp>

#include "crypto/encoding.h"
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
#include "node/api/reminder_view.h"
#include "node/api/subject_view.h"
#include "node/api/subscription_view.h"
#include "node/api/subscriptions.h"
#include "node/api/task_query.h"
#include "node/api/task_waits.h"
#include "node/api/views.h"
#include "node/api/waits.h"
#include "node/views/related_lists.h"
#include "node/views/related_view.h"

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
  if (!query.waiter.empty()) return {query.waiter};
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
  // A granted request is not open, but its provider has duties.
  if (!query.waiter.empty() && caller.may_read({query.waiter}) &&
      std::ranges::count(query.kinds, SubjectKind::kShare) != 0)
    lists.push_back({query.waiter, SubjectKind::kShare});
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
  const bool is_scoped = caller.is_regulator_in_part() && query.party().empty() && query.object.empty();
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

// The start of a wait is the time that the table names, or else the subject's last change.
ledger::Result<ledger::Seconds> wait_start_s(const Backend& backend, const SubjectKey& key,
                                             std::uint64_t version, const boost::json::object& fields,
                                             const ledger::Task& task) {
  const std::string& since = wait_of(task.action).since;
  const auto* milestones = task.milestone != 0 ? fields.if_contains("milestones") : nullptr;
  for (const auto* part :
       {milestones != nullptr ? &milestones->at(task.milestone - 1).as_object() : &fields, &fields}) {
    for (const std::string& text : texts_at(*part, since)) {
      if (const auto time_s = crypto::u64_from_decimal(text); time_s && *time_s != 0)
        return static_cast<ledger::Seconds>(*time_s);
    }
  }
  return change_time_s(backend, key, since == "created" ? 0 : version - 1);
}

// One entry of the response.
class TaskSubject {
 public:
  TaskSubject(const Backend& backend, const TaskQuery& query, SubjectKey key, const ledger::Subject& subject,
              std::uint64_t now_ms)
      : backend_(backend), query_(query), key_(std::move(key)), subject_(subject), now_ms_(now_ms) {}

  // Unless the query excludes it.
  [[nodiscard]] ledger::Result<void> add(ledger::Task task, const std::string& occasion = {}) {
    if (!query_.actor.empty() && std::ranges::count(task.actors, query_.actor) == 0) return {};
    const boost::json::object& fields = view().at("fields").as_object();
    if (task.since_s == 0) {
      CIRCULA_TRY(task.since_s, wait_start_s(backend_, key_, subject_.count(), fields, task));
    }
    boost::json::object row = task_view(task, fields, now_ms_);
    if (!query_.waiter.empty() &&
        std::ranges::count(row["waiting"].as_array(), boost::json::value(query_.waiter)) == 0)
      return {};
    if (!occasion.empty()) row["occasion"] = occasion;
    if (task.milestone != 0 && ledger::kind_of(key_) == SubjectKind::kContract) {
      if (const auto bill = read<ledger::proto::BillState>(
              backend_, ledger::bill_key(ledger::first_id_in(key_), task.milestone)))
        row["bill_minor"] = std::to_string(bill->amount_minor());
    }
    tasks_.push_back(std::move(row));
    return {};
  }

  [[nodiscard]] ledger::Result<void> add(const ledger::Duty& duty) {
    const bool is_awaited = std::ranges::count(wait_of(duty.action).waiting, "owed_to") != 0;
    return add({.action = duty.action,
                .actors = {duty.owed_by},
                .due_ms = ledger::ledger_ms(duty.due_s),
                .otherwise = "reported_overdue",
                .permitted = duty.permitted,
                .since_s = duty.since_s,
                .waiting = is_awaited ? std::vector{duty.owed_to} : std::vector<std::string>()},
               duty.occasion);
  }

  [[nodiscard]] bool has_tasks() const { return !tasks_.empty(); }
  [[nodiscard]] boost::json::object finished() && {
    view()["tasks"] = std::move(tasks_);
    return std::move(view_);
  }

 private:
  boost::json::object& view() {
    if (!view_.empty()) return view_;
    view_ = subject_reference(backend_, key_);
    put_fields(view_, backend_, key_, subject_);
    return view_;
  }

  const Backend& backend_;
  const TaskQuery& query_;
  const SubjectKey key_;
  const ledger::Subject& subject_;
  const std::uint64_t now_ms_;
  boost::json::object view_;
  boost::json::array tasks_;
};

// The state does not mark recovery keys, so these tasks come from the node's health findings.
ledger::Result<boost::json::array> recovery_tasks(const Backend& backend, const TaskQuery& query,
                                                  std::uint64_t now_ms) {
  boost::json::array subjects;
  if (query.after || !query.waiter.empty() || std::ranges::count(query.kinds, SubjectKind::kKey) == 0)
    return subjects;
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
    TaskSubject entry(backend, query, key, *subject, now_ms);
    CIRCULA_TRY(entry.add(std::move(task)));
    boost::json::object view = std::move(entry).finished();
    view["id"] = recovery->public_key;
    view["recovery"] = finding_view(finding)["recovery"];
    subjects.push_back(std::move(view));
  }
  return subjects;
}

// Those of the organisation in the query or, for one object, of the caller.
ledger::Result<std::set<SubjectKey>> reminded_subjects(const Backend& backend, const Caller& caller,
                                                       const TaskQuery& query,
                                                       const ledger::WriteBehind& rows,
                                                       std::uint64_t now_ms) {
  const std::string& party = query.party().empty() && !query.object.empty() ? caller.oid() : query.party();
  std::set<SubjectKey> reminded;
  if (party.empty() || query.after || !caller.may_read({party})) return reminded;
  CIRCULA_TRY(const auto keys, reminder_candidates(rows, party, static_cast<ledger::Seconds>(now_ms / 1000)));
  SubscriptionReader subscriptions(backend, caller, monthly_contracts(rows));
  for (const SubjectKey& key : keys) {
    const bool is_wanted = query.kinds == views::RelatedView::kinds() ||
                           std::ranges::count(query.kinds, ledger::kind_of(key)) != 0;
    if (!is_wanted || (!query.object.empty() && key != query.object) || !caller.may_read_subject(key))
      continue;
    CIRCULA_TRY(const bool has_successor, is_superseded(backend, rows, key));
    // The task to renew it replaces that of its licence.
    CIRCULA_TRY(const auto* subscription, subscriptions.of(key));
    if (!has_successor && subscription == nullptr) reminded.insert(key);
  }
  return reminded;
}

// The first page also gets the subjects of follow-ups and reminders. Few subjects need the views after the index has been
// read, so the others are computed without holding them.
ledger::Result<std::vector<ledger::SubjectTasks>> page_tasks(const Backend& backend, const Caller& caller,
                                                             const TaskQuery& query, views::HeldViews& rows,
                                                             std::uint64_t now_ms,
                                                             std::vector<SubjectKey>& keys) {
  std::vector<FollowUp> further;
  if (!query.actor.empty() && !query.after && caller.may_read({query.actor})) {
    CIRCULA_TRY(further, follow_ups(backend, rows, query, now_ms));
    if (std::ranges::contains(query.kinds, SubjectKind::kContract)) {
      CIRCULA_TRY(const auto renewals,
                  renewal_tasks(backend, caller, rows, query, static_cast<ledger::Seconds>(now_ms / 1000)));
      further.append_range(renewals);
    }
    std::erase_if(further, [&](const FollowUp& one) { return !caller.may_read_subject(one.subject); });
  }
  CIRCULA_TRY(const auto reminded, reminded_subjects(backend, caller, query, rows, now_ms));
  std::set<SubjectKey> added = reminded;
  for (const FollowUp& one : further) added.insert(one.subject);
  for (const SubjectKey& key : keys) added.erase(key);
  keys.insert(keys.end(), added.begin(), added.end());
  const bool can_wait = std::ranges::any_of(keys, [](const SubjectKey& key) {
    return ledger::kind_of(key) == SubjectKind::kPayout || ledger::kind_of(key) == SubjectKind::kMandate;
  });
  if (!can_wait) rows.release();
  CIRCULA_TRY(auto found, ledger::find_tasks(backend.genesis(), backend.reader(), now_ms, keys,
                                             query.actor.empty() ? caller.oid() : query.actor));
  for (auto key = keys.begin(); ledger::SubjectTasks & one : found) {
    // Their own page lists these.
    if (added.contains(*key)) {
      one.tasks.clear();
      one.duties.clear();
    }
    if (can_wait) {
      CIRCULA_TRY(hold_back_tasks(backend, caller, rows, now_ms, one));
    }
    if (reminded.contains(*key++)) std::ranges::move(one.reminders, std::back_inserter(one.tasks));
  }
  if (can_wait) rows.release();
  for (FollowUp& one : further)
    found[static_cast<std::size_t>(std::ranges::find(keys, one.subject) - keys.begin())].tasks.push_back(
        std::move(one.task));
  return found;
}

// Every party of a dispute is told who acts next.
bool lists_duty(const Caller& caller, const TaskQuery& query, const SubjectKey& key,
                const ledger::Duty& duty) {
  if (duty.done_s != 0) return false;
  if (ledger::kind_of(key) == SubjectKind::kDispute) return !query.party().empty() || !query.object.empty();
  return (key == query.object || !query.party().empty()) && may_read_duty(caller, key, duty);
}

Answer list_tasks(const Backend& backend, const Request& request, views::HeldViews& rows) {
  const Caller caller = Caller::of(backend, request.caller);
  CIRCULA_TRY(const auto query, parse_task_query(backend, caller, request));
  CIRCULA_TRY(auto page, task_candidates(backend, caller, query, rows));
  const std::uint64_t now_ms = backend.status().ledger_time_ms;
  CIRCULA_TRY(auto found, page_tasks(backend, caller, query, rows, now_ms, page.keys));
  boost::json::object answer;
  put_time(answer, "ledger_time", now_ms);
  CIRCULA_TRY(auto subjects, recovery_tasks(backend, query, now_ms));
  for (std::size_t at = 0; at < found.size(); ++at) {
    const SubjectKey& key = page.keys[at];
    if (found[at].has_faulted) answer["incomplete"] = true;
    TaskSubject entry(backend, query, key, found[at].subject, now_ms);
    for (ledger::Task& task : found[at].tasks) {
      CIRCULA_TRY(entry.add(std::move(task)));
    }
    for (const ledger::Duty& duty : found[at].duties) {
      if (!lists_duty(caller, query, key, duty)) continue;
      CIRCULA_TRY(entry.add(duty));
    }
    if (entry.has_tasks() || (key == query.object && page.is_object_open))
      subjects.push_back(std::move(entry).finished());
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
        {"waiting", "the code of the organisation that waits for another's action"},
        {"of", "the key of an object; includes the subjects that refer to it"},
        {"kind", "comma-separated subject kinds"},
        {"changed_since",
         "with `for`: include the changes of shares from this time on, instead of the last 30 days"},
        {"limit", "the number of open subjects to examine", "Limit"},
        {"cursor", "the cursor from the previous page's `next`"}},
       {},
       {Code::E_CURSOR, Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}}};
}

}  // namespace circula::node::api
