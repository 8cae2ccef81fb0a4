// GET /v1/reports/sharing: government sharing by department (docs/reference/api.md, "Reports").
//
// The figures are computed for each request, because they depend on ledger time, the calendar and the caller's scope.
#include "crypto/try.h"

#include "ledger/members/identity.h"
#include "ledger/sharing/share.pb.h"
#include "ledger/state/parameters.h"
#include "ledger/tasks.h"
#include "node/api/access.h"
#include "node/api/context.h"
#include "node/api/followed_names.h"
#include "node/api/parameters.h"
#include "node/api/stored_fields.h"
#include "node/api/views.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;
using ledger::SubjectKey;

struct DepartmentFigures {
  std::uint32_t entries = 0, sent = 0, received = 0, pending = 0, answered = 0, answered_late = 0,
                unanswered = 0, refused = 0, answer_days_total = 0, answer_days_max = 0, overdue = 0;
};

// As with deadlines, the day on which the clock starts is not counted.
std::uint32_t working_days_to_answer(const ledger::WorkCalendar& calendar,
                                     const ledger::proto::ShareState& share) {
  const ledger::DayNumber start = ledger::day_of(std::max(share.requested_at_s(), share.completed_at_s()));
  std::uint32_t days = 0;
  for (ledger::DayNumber day = ledger::day_of(share.answered_at_s()); day > start; --day)
    days += calendar.is_working_day(day) ? 1U : 0U;
  return days;
}

struct SharingTally {
  const Backend& backend;
  ledger::WorkCalendar calendar;
  ledger::Period period;
  std::uint64_t now_ms;
  std::map<std::string, DepartmentFigures> departments = {};
  bool is_incomplete = false;

  // A department that has published nothing must appear too.
  Result<void> add_organisations(const std::vector<SubjectKey>& keys) {
    for (const SubjectKey& key : keys) {
      CIRCULA_TRY(const auto member, stored_fields<ledger::proto::OrgState>(backend, key));
      if (member && ledger::has_kind(*member, ledger::proto::ORG_KIND_DEPARTMENT) &&
          member->status() != ledger::proto::ORG_STATUS_EXITED)
        departments.try_emplace(key.substr(key.find('/') + 1));
    }
    return {};
  }

  Result<void> add_entries(const std::vector<SubjectKey>& keys) {
    for (const SubjectKey& key : keys) {
      CIRCULA_TRY(const auto entry, stored_fields<ledger::proto::CatalogueState>(backend, key));
      if (entry && entry->status() == ledger::proto::CATALOGUE_STATUS_PUBLISHED &&
          entry->content().attribute() != ledger::proto::SHARING_ATTRIBUTE_UNSPECIFIED)
        ++departments[entry->provider()].entries;
    }
    return {};
  }

  Result<void> add_requests(const std::vector<SubjectKey>& keys) {
    CIRCULA_TRY(const auto found, ledger::find_tasks(backend.genesis(), backend.reader(), now_ms, keys, {}));
    for (const ledger::SubjectTasks& one : found) {
      is_incomplete = is_incomplete || one.has_faulted;
      for (const ledger::Duty& duty : one.duties) {
        if (duty.is_overdue(now_ms)) ++departments[duty.owed_by].overdue;
      }
      ledger::proto::ShareState share;
      if (share.ParseFromString(one.subject.fields) && period.contains(share.requested_at_s()))
        add_request(share);
    }
    return {};
  }

  void add_request(const ledger::proto::ShareState& share) {
    ++departments[share.receiver()].sent;
    DepartmentFigures& provider = departments[share.provider()];
    ++provider.received;
    if (share.refused_at_s() != 0) ++provider.refused;
    if (share.answered_at_s() == 0) {
      if (share.status() != ledger::proto::SHARE_STATUS_ENDED) ++provider.pending;
      if (share.answer_due_s() != 0 && share.ended_at_s() >= share.answer_due_s()) ++provider.unanswered;
      return;
    }
    ++provider.answered;
    if (share.answer_due_s() != 0 && share.answered_at_s() >= share.answer_due_s()) ++provider.answered_late;
    const std::uint32_t days = working_days_to_answer(calendar, share);
    provider.answer_days_total += days;
    provider.answer_days_max = std::max(provider.answer_days_max, days);
  }

  Result<void> scan(std::uint64_t subjects_max) {
    std::uint64_t scanned = 0;
    for (const auto& [prefix, add] : {std::pair("org/", &SharingTally::add_organisations),
                                      std::pair("catalogue/", &SharingTally::add_entries),
                                      std::pair("share/", &SharingTally::add_requests)}) {
      for (SubjectKey after;;) {
        CIRCULA_TRY(const auto keys, backend.index().subjects(prefix, after, kLimitMax));
        if (keys.empty()) break;
        after = keys.back();
        scanned += keys.size();
        if (scanned > subjects_max)
          return error(Code::E_LIMIT,
                       UserMessage("the sharing report is limited to {} subjects", subjects_max));
        CIRCULA_TRY((this->*add)(keys));
      }
    }
    return {};
  }
};

// The most overdue duties first, then the most late or missing answers, then the most requests.
Result<boost::json::array> ranked_departments(const SharingTally& tally, const Caller& caller) {
  std::vector<std::pair<std::string, DepartmentFigures>> ranked(tally.departments.begin(),
                                                                tally.departments.end());
  std::ranges::stable_sort(ranked, std::greater(), [](const auto& row) {
    return std::tuple(row.second.overdue, row.second.unanswered + row.second.answered_late,
                      row.second.received);
  });
  boost::json::array rows;
  for (const auto& [oid, figures] : ranked) {
    if (!caller.may_read({oid})) continue;
    CIRCULA_TRY(const auto name, organisation_name(tally.backend, oid));
    rows.push_back({{"oid", oid},
                    {"name", name},
                    {"entries", figures.entries},
                    {"sent", figures.sent},
                    {"received", figures.received},
                    {"pending", figures.pending},
                    {"answered", figures.answered},
                    {"answered_late", figures.answered_late},
                    {"unanswered", figures.unanswered},
                    {"refused", figures.refused},
                    {"answer_days_total", figures.answer_days_total},
                    {"answer_days_max", figures.answer_days_max},
                    {"overdue", figures.overdue}});
  }
  return rows;
}

Answer sharing_report(const Context& context, const Request& request) {
  const Backend& backend = context.backend;
  const Caller caller = Caller::of(backend, request.caller);
  if (!caller.reads_everything() && !caller.is_regulator_in_part())
    return error(Code::E_NOT_PARTY, "the sharing report is available only to regulators and auditors");
  ledger::Period period{ledger::kTimeMin, ledger::kTimeMax};
  if (const auto text = request.query_value("period")) {
    const auto parsed = ledger::parse_period(*text);
    if (!parsed)
      return error(Code::E_REQUEST, "the period must be a year, month or day, such as 2026 or 2026-02",
                   "period");
    period = *parsed;
  }
  CIRCULA_TRY(const auto parameters,
              stored_fields<ledger::proto::Parameters>(backend, ledger::config_key("parameters")));
  SharingTally tally{backend, ledger::work_calendar(parameters.value_or(ledger::proto::Parameters())), period,
                     backend.status().ledger_time_ms};
  CIRCULA_TRY(tally.scan(context.options.report_subjects_max));
  boost::json::object answer;
  put_time(answer, "ledger_time", tally.now_ms);
  CIRCULA_TRY(answer["departments"], ranked_departments(tally, caller));
  if (tally.is_incomplete) answer["incomplete"] = true;
  return json_answer(answer);
}

}  // namespace

Routes sharing_report_routes(const ContextPtr& context) {
  const Answering report = [context](const Request& request) { return sharing_report(*context, request); };
  return {{Method::get,
           "/v1/reports/sharing",
           Visibility::regulator,
           {"getSharingReport", "Report requests, answer times and refusals by department", "SharingReport"},
           queued(context, ReadQueue::kReport, report),
           {{"period", "the year, month or day in which the requests were made (default: all)"}},
           {},
           {Code::E_LIMIT}}};
}

}  // namespace circula::node::api
