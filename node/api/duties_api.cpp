// GET /v1/duties (docs/reference/records/duties.md). The index supplies the subjects that can have duties. The duties
// are computed for each request, because they depend on ledger time and on subjects up the lineage.
#include <algorithm>
#include <boost/json/array.hpp>
#include <sstream>

#include "crypto/try.h"
#include "ledger/assets/reg_order.pb.h"
#include "ledger/recipients.h"
#include "ledger/tasks.h"
#include "node/api/task_query.h"
#include "node/api/views.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::error;
using ledger::SubjectKey;
using ledger::SubjectKind;

struct DutyFilter {
  std::set<std::string, std::less<>> statuses;  // empty: all
  std::optional<ledger::TracedTitle> title;
  std::string occasion;
};

ledger::Result<DutyFilter> parse_duty_filter(const Backend& backend, const Request& request,
                                             const TaskQuery& query) {
  DutyFilter filter;
  std::istringstream statuses(request.query_value("status").value_or(""));
  for (std::string status; std::getline(statuses, status, ',');) {
    if (status != "open" && status != "overdue" && status != "done" && status != "late")
      return error(Code::E_REQUEST, "\"status\" must list open, overdue, done or late", "status");
    filter.statuses.insert(status);
  }
  if (query.object.empty()) return filter;
  const SubjectKind kind = ledger::kind_of(query.object);
  if (kind == SubjectKind::kShare) return filter;
  if (query.object_name.size() == ledger::ShortId::kSize) {
    const ledger::ShortId id = ledger::short_id(query.object_name);
    const bool is_title = kind == SubjectKind::kAsset || kind == SubjectKind::kProduct;
    CIRCULA_TRY(const auto found, backend.subject(is_title ? query.object : ledger::recall_key(id)));
    if (found && is_title) filter.title = {id};
    if (const auto order = read<ledger::proto::RegOrderState>(backend, ledger::reg_order_key(id));
        found && order) {
      filter.title = {ledger::short_id(order->freeze().subject()), order->freeze().with_products()};
      filter.occasion = ledger::shown_key(ledger::reg_order_key(id));
    }
  }
  if (filter.title) return filter;
  return error(
      Code::E_REQUEST,
      UserMessage("{} is not an asset, product or recall on this ledger", ledger::shown_key(query.object)),
      "of");
}

constexpr std::size_t kListsMax = 256;

// The titles and those derived from them. If they are too many to merge their lists, the list of all duties.
ledger::Result<std::set<views::Name>> downstream_lists(const ledger::WriteBehind& rows,
                                                       std::set<views::Name> names) {
  for (std::vector pending(names.begin(), names.end()); !pending.empty();) {
    const views::Name next = std::move(pending.back());
    pending.pop_back();
    for (const SubjectKind kind : {SubjectKind::kAsset, SubjectKind::kProduct}) {
      CIRCULA_TRY(const auto derived, views::related_places(rows, {next, kind}, {}, kListsMax));
      if (names.size() + derived.size() > kListsMax) return std::set{views::Name(views::kWithDuties)};
      for (const views::RelatedPlace& place : derived) {
        auto name = views::name_in_key(place.key.substr(place.key.find('/') + 1, 2 * ledger::ShortId::kSize));
        if (names.insert(name).second) pending.push_back(std::move(name));
      }
    }
  }
  return names;
}

// The titles that were ever recalled or had a consent withdrawn. Stops beyond kListsMax.
ledger::Result<std::set<views::Name>> titles_with_cause(const Backend& backend) {
  std::set<views::Name> titles;
  for (const std::string prefix : {"recall/", "withdrawal/"}) {
    for (SubjectKey after; titles.size() <= kListsMax;) {
      CIRCULA_TRY(const auto keys, backend.index().subjects(prefix, after, 1));
      if (keys.empty()) break;
      const std::string id = keys.front().substr(prefix.size(), 2 * ledger::ShortId::kSize);
      after = prefix + id + "0";  // beyond the numbered withdrawals
      const auto order = read<ledger::proto::RegOrderState>(backend, "reg_order/" + id);
      titles.insert(order ? order->freeze().subject() : views::name_in_key(id));
    }
  }
  return titles;
}

ledger::Result<std::set<views::Name>> duty_lists(const Backend& backend, const Caller& caller,
                                                 const TaskQuery& query, const DutyFilter& filter,
                                                 const ledger::WriteBehind& rows) {
  if (!supervises_members(caller)) return std::set{caller.oid(), views::owed_by({})};
  if (!query.actor.empty() && caller.may_read({query.actor}))
    return std::set{views::owed_by(query.actor), views::owed_by({})};
  if (filter.title) {
    std::set names{views::Name(filter.title->id.text())};
    return filter.title->with_products ? downstream_lists(rows, std::move(names)) : names;
  }
  CIRCULA_TRY(auto titles, titles_with_cause(backend));
  CIRCULA_TRY(auto names, downstream_lists(rows, std::move(titles)));
  names.emplace(views::kWithOwnDuties);
  return names;
}

ledger::Result<TaskPage> duty_candidates(const Backend& backend, const Caller& caller, const TaskQuery& query,
                                         const DutyFilter& filter, const ledger::WriteBehind& rows) {
  if (!query.object.empty() &&
      !filter.title) {  // a sharing request; an unreadable one looks like a missing one
    CIRCULA_TRY(const auto subject, backend.subject(query.object));
    TaskPage page;
    if (subject && caller.may_read_subject(query.object)) page.places.push_back({0, query.object});
    return page;
  }
  CIRCULA_TRY(const auto kinds, kinds_with_duties(backend, rows, query));
  CIRCULA_TRY(const auto names, duty_lists(backend, caller, query, filter, rows));
  const std::string& party = supervises_members(caller) ? query.actor : caller.oid();
  std::vector<views::RelatedList> lists;
  for (const SubjectKind kind : kinds) {
    for (const views::Name& name : names)
      lists.push_back({name == views::owed_by({}) ? joint_duties_list(kind, party) : name, kind});
  }
  // A regulator also reads the duties that it ordered, but an exchange must not count a title's licences elsewhere.
  const bool is_restricted = filter.title && caller.is_exchange() && !caller.is_regulator_in_part();
  return read_task_page(rows, lists, query, [&](const SubjectKey& key) {
    return !is_restricted || caller.may_read_subject(key);
  });
}

std::string_view duty_status(const ledger::Duty& duty, std::uint64_t now_ms) {
  if (duty.done_s != 0) return duty.done_s < duty.due_s ? "done" : "late";
  return duty.is_overdue(now_ms) ? "overdue" : "open";
}

boost::json::object duty_view(const SubjectKey& key, const ledger::Duty& duty, std::string_view status) {
  boost::json::object view{{"subject", key},   {"id", ledger::shown_key(key)}, {"action", duty.action},
                           {"status", status}, {"owed_by", duty.owed_by},      {"title", duty.title}};
  if (!duty.owed_to.empty()) view["owed_to"] = duty.owed_to;
  if (!duty.occasion.empty()) view["occasion"] = duty.occasion;
  put_time(view, "due", ledger::ledger_ms(duty.due_s));
  if (duty.done_s != 0) {
    put_time(view, "done", ledger::ledger_ms(duty.done_s));
    view["evidence"] = duty.evidence;
    if (duty.is_unfulfilled) view["unfulfilled"] = true;
  }
  if (!duty.permitted) view["blocked"] = refusal_view(duty.permitted.error());
  return view;
}

struct DutyAnswer {
  const Caller& caller;
  const TaskQuery& query;
  const DutyFilter& filter;
  std::uint64_t now_ms;
  boost::json::array duties = {}, recipients = {};

  void add_duties(const SubjectKey& key, const std::vector<ledger::Duty>& all) {
    for (const ledger::Duty& duty : all) {
      const std::string_view status = duty_status(duty, now_ms);
      if ((filter.statuses.empty() || filter.statuses.contains(status)) &&
          (filter.occasion.empty() || filter.occasion == duty.occasion) &&
          (query.actor.empty() || query.actor == duty.owed_by) && may_read_duty(caller, key, duty))
        duties.push_back(duty_view(key, duty, status));
    }
  }

  void add_recipient(const ledger::DataRecipient& recipient, const std::vector<ledger::Duty>& all) {
    const ledger::ReceivedData& data = recipient.data;
    if (!query.actor.empty() && query.actor != data.recipient) return;
    if (!caller.may_read({data.recipient, data.provider}) &&
        std::ranges::none_of(
            all, [&](const ledger::Duty& duty) { return may_read_duty(caller, data.subject, duty); }))
      return;
    boost::json::object view{{"subject", data.subject},
                             {"id", ledger::shown_key(data.subject)},
                             {"recipient", data.recipient},
                             {"provider", data.provider},
                             {"title", recipient.title}};
    put_time(view, "received", ledger::ledger_ms(data.received_s));
    recipients.push_back(std::move(view));
  }
};

Answer list_duties(const Backend& backend, const Request& request, views::HeldViews& rows) {
  const Caller caller = Caller::of(backend, request.caller);
  CIRCULA_TRY(const auto query, parse_task_query(backend, caller, request));
  CIRCULA_TRY(const auto filter, parse_duty_filter(backend, request, query));
  CIRCULA_TRY(const auto page, duty_candidates(backend, caller, query, filter, rows));
  rows.release();
  std::vector<SubjectKey> keys(page.places.size());
  std::ranges::transform(page.places, keys.begin(), &views::RelatedPlace::key);
  const std::uint64_t now_ms = backend.status().ledger_time_ms;
  const ledger::SubjectReader reader = backend.reader();
  ledger::Recipients recipients;
  if (filter.title) {
    CIRCULA_TRY(recipients, ledger::find_recipients(backend.genesis(), reader, now_ms, keys, *filter.title));
    std::erase_if(
        keys, [&](const SubjectKey& key) { return key != query.object && !recipients.by_key.contains(key); });
  }
  CIRCULA_TRY(const auto found, ledger::find_tasks(backend.genesis(), reader, now_ms, keys, {}));
  DutyAnswer shown{caller, query, filter, now_ms};
  for (std::size_t at = 0; at < keys.size(); ++at) {
    shown.add_duties(keys[at], found[at].duties);
    if (recipients.by_key.contains(keys[at]))
      shown.add_recipient(recipients.by_key.at(keys[at]), found[at].duties);
  }
  boost::json::object answer;
  put_time(answer, "ledger_time", now_ms);
  answer["duties"] = std::move(shown.duties);
  answer["recipients"] = std::move(shown.recipients);
  if (recipients.is_incomplete || std::ranges::any_of(found, &ledger::SubjectTasks::has_faulted))
    answer["incomplete"] = true;
  if (page.cursor) answer["next"] = next_task_page("/v1/duties", request, *page.cursor);
  return json_answer(answer);
}

}  // namespace

Routes duty_routes(const ContextPtr& context) {
  return {
      {Method::get,
       "/v1/duties",
       Visibility::party,
       {"listDuties", "List duties with their deadlines and status", "Duties"},
       when_followed(context, std::bind_front(list_duties, std::cref(context->backend)), ReadQueue::kTasks),
       {{"for", "the code of the organisation that owes the duties"},
        {"of",
         "the key of a sharing request, title or recall; for a title or recall, the response also lists the "
         "data's recipients"},
        {"status", "comma-separated: open, overdue, done, late"},
        {"limit", "the number of subjects to examine", "Limit"},
        {"cursor", "the cursor from the previous page's `next`"}},
       {},
       {Code::E_CURSOR, Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}}};
}

}  // namespace circula::node::api
