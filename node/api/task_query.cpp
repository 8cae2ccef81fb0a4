#include "node/api/task_query.h"

#include <fmt/core.h>
#include <boost/url/encode.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>

#include "crypto/try.h"
#include "ledger/families.h"
#include "ledger/format/membership.h"
#include "ledger/values/calendar.h"
#include "ledger/values/organisation_code.h"
#include "node/api/parameters.h"
#include "node/views/related_page.h"

namespace circula::node::api {

using ledger::Code;
using ledger::error;
using ledger::SubjectKey;

ledger::Result<TaskQuery> parse_task_query(const Backend& backend, const Caller& caller,
                                           const Request& request) {
  TaskQuery query;
  CIRCULA_TRY(query.limit, limit_parameter(request));
  CIRCULA_TRY(query.kinds, wanted_kinds(request.query_value("kind").value_or("")));
  if (const auto actor = request.query_value("for")) {
    if (!ledger::check_oid(*actor))
      return error(Code::E_REQUEST, "\"for\" must be an organisation code", "for");
    query.actor = *actor;
  }
  if (const auto waiter = request.query_value("waiting")) {
    if (!ledger::check_oid(*waiter) || !query.actor.empty())
      return error(Code::E_REQUEST, "\"waiting\" must be an organisation code, without \"for\"", "waiting");
    query.waiter = *waiter;
  }
  if (const auto typed = request.query_value("of")) {
    if (const std::size_t slash = typed->find('/'); slash != std::string::npos && ledger::find_kind(*typed)) {
      CIRCULA_TRY(query.object,
                  subject_key_in_path(backend, typed->substr(0, slash), typed->substr(slash + 1),
                                      [&](const SubjectKey& key) { return caller.may_read_subject(key); }));
      query.object_name = views::name_in_key(query.object.substr(query.object.find('/') + 1));
    }
    if (query.object_name.empty())
      return error(Code::E_REQUEST, "\"of\" must be the key of an object, such as contract/ct-…", "of");
  }
  if (const auto since = request.query_value("changed_since")) {
    const auto time_s = ledger::parse_time(*since);
    if (!time_s)
      return error(Code::E_REQUEST, "\"changed_since\" must be a time, such as 2026-03-01T00:00:00+08:00",
                   "changed_since");
    query.changed_since_s = *time_s;
  }
  if (const auto cursor = request.query_value("cursor")) {
    const auto entry = crypto::u64_from_decimal(*cursor);
    if (!entry) return error(Code::E_CURSOR, "the cursor does not belong to this query", "cursor");
    query.after = views::RelatedPlace{~*entry, {}};
  }
  return query;
}

ledger::Result<TaskPage> read_task_page(const ledger::WriteBehind& rows,
                                        std::span<const views::RelatedList> lists, const TaskQuery& query,
                                        const std::function<bool(const SubjectKey&)>& is_visible) {
  const std::size_t rows_max = query.limit + ledger::rule_book().newest().limits().subjects_per_entry;
  TaskPage page;
  std::optional<views::RelatedPlace> after = query.after;
  for (views::ScanLimit limit;;) {
    std::set<views::RelatedPlace> places;
    for (const views::RelatedList& list : lists) {
      CIRCULA_TRY(const auto listed, views::related_places(rows, list, after, rows_max));
      places.insert(listed.begin(), listed.end());
      while (places.size() > rows_max) places.erase(std::prev(places.end()));
    }
    for (const views::RelatedPlace& place : places) {
      if (const auto end = limit.end_before(place)) return TaskPage{std::move(page.places), ~end->before_end};
      if (!is_visible(place.key)) continue;
      if (page.places.size() >= query.limit && place.before_end != page.places.back().before_end)
        return TaskPage{std::move(page.places), ~place.before_end};
      page.places.push_back(place);
    }
    if (places.size() < rows_max) return page;
    after = *places.rbegin();
  }
}

std::string next_task_page(std::string_view path, const Request& request, std::uint64_t cursor) {
  std::string next = fmt::format("{}?cursor={}", path, cursor);
  for (const char* name : {"for", "waiting", "of", "kind", "status", "limit"}) {
    if (const auto value = request.query_value(name))
      next += fmt::format("&{}={}", name, boost::urls::encode(*value, boost::urls::unreserved_chars));
  }
  return next;
}

bool supervises_members(const Caller& caller) {
  return caller.reads_everything() || caller.is_exchange() || caller.is_regulator_in_part();
}

ledger::Result<std::vector<ledger::SubjectKind>> kinds_with_duties(const Backend& backend,
                                                                   const ledger::WriteBehind& rows,
                                                                   const TaskQuery& query) {
  std::vector<ledger::SubjectKind> kinds;
  const auto voters = read<ledger::proto::Configuration>(backend, ledger::config_key("voters"));
  if (!voters || !has_feature(ledger::rules_of(*voters), ledger::Feature::kDuties)) return kinds;
  for (const ledger::SubjectKind kind : query.kinds) {
    CIRCULA_TRY(const auto any, views::related_places(rows, {views::Name(views::kWithDuties), kind}, {}, 1));
    if (!any.empty()) kinds.push_back(kind);
  }
  return kinds;
}

bool may_read_duty(const Caller& caller, const SubjectKey& subject, const ledger::Duty& duty) {
  // The dispute shows these deadlines anyway, and the exchange's portal must tell its forum of them.
  if (caller.is_exchange() && ledger::kind_of(subject) == ledger::SubjectKind::kDispute &&
      caller.may_read_subject(subject))
    return true;
  if (caller.is_regulator_in_part() && caller.oid() == duty.ordered_by) return true;
  return caller.may_read(duty.owed_to.empty() ? Oids{duty.owed_by} : Oids{duty.owed_by, duty.owed_to});
}

}  // namespace circula::node::api
