#include "services/portal/task_list.h"

#include <fmt/format.h>
#include <boost/json.hpp>
#include <cstring>
#include <set>

#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/values/organisation_code.h"
#include "node/api/waits.h"
#include "services/portal/own_tasks.h"

namespace circula::cli::portal {
namespace {

constexpr int kHeadPage = 100, kSweepPage = 500;
constexpr std::string_view kDutyPrefix = "duty:", kReminderPrefix = "reminder:";
constexpr std::string_view kTaskRoles[] = {"registrar", "regulator"};

bool is_announced(api::Task task) { return !task.upcoming() && (!task.optional() || task.has_due_ms()); }

std::int64_t fingerprint_of(const boost::json::array& tasks, TaskList::Candidates& candidates) {
  crypto::Sha256 hash;
  for (const api::Task task : tasks) {
    hash.update(task_name(task)).update(boost::json::serialize(boost::json::value_from(task.actors())));
    for (const std::string& oid : task.waiting()) hash.update(oid);
    for (const std::string& oid : candidates[task.role()]) hash.update(oid);
  }
  std::int64_t fingerprint = 0;
  std::memcpy(&fingerprint, hash.finish().view().data(), sizeof fingerprint);
  return fingerprint;
}

boost::json::object duty_as_task(api::Duty duty) {
  const std::string due_ms = std::to_string(duty.due_ms());
  const bool is_awaited =
      !node::api::wait_of(duty.action()).waiting.empty() && duty.owed_to() != duty.owed_by();
  return {{"action", duty.action()},
          {"occasion", duty.occasion()},
          {"due_ms", due_ms},
          {"late_from_ms", due_ms},
          {"otherwise", "reported_overdue"},
          {"actors", boost::json::array{duty.owed_by()}},
          {"waiting", is_awaited ? boost::json::array{duty.owed_to()} : boost::json::array()}};
}

std::optional<std::uint64_t> cursor_in(const std::string& next) {
  constexpr std::string_view kParameter = "cursor=";
  const std::size_t at = next.find(kParameter);
  if (at == std::string::npos) return std::nullopt;
  const std::string rest = next.substr(at + kParameter.size());
  const auto cursor = crypto::u64_from_decimal(rest.substr(0, rest.find('&')));
  return cursor ? std::optional(*cursor) : std::nullopt;
}

}  // namespace

Result<void> TaskList::load() {
  return site_.store.read([&](Sql& sql) -> Result<void> {
    for (const std::string_view role : kTaskRoles)
      candidates_[std::string(role)] = sql.texts("SELECT party FROM recipients WHERE instr(roles, ?)", role);
    if (of_ == Of::kReminders && !sweep_cursor_) {
      recipients_ = sql.texts("SELECT party FROM recipients");
      std::erase_if(recipients_, [](const std::string& party) { return !ledger::check_oid(party); });
    }
    if (is_loaded_) return {};
    for (auto row = sql.query("SELECT subject, fingerprint, min(nullif(remind_ms, 0)) AS remind_ms FROM "
                              "tasks GROUP BY subject");
         row.executeStep();) {
      const std::string key = text_in(row, "subject");
      if (of_ == (key.starts_with(kDutyPrefix)       ? Of::kDuties
                  : key.starts_with(kReminderPrefix) ? Of::kReminders
                                                     : Of::kTasks))
        known_[key] = {number_in(row, "fingerprint"), number_in(row, "remind_ms")};
    }
    is_loaded_ = true;
    return {};
  });
}

std::map<std::string, TaskList::Subject> TaskList::subjects_in(const boost::json::object& page,
                                                               const std::string& prefix) const {
  std::map<std::string, Subject> subjects;
  for (const boost::json::value& item : array_at(page, of_ == Of::kDuties ? "duties" : "subjects")) {
    const api::TaskSubject view(object_in(item));
    Subject& subject = subjects[prefix + view.subject()];
    subject.label = subject_label(view.json());
    for (const api::Task task : view.tasks()) {
      const bool is_reminder = node::api::wait_of(task.action()).source == "reminder";
      if (is_announced(task) && is_reminder == (of_ == Of::kReminders)) subject.tasks.push_back(task.json());
    }
    if (of_ == Of::kDuties) subject.tasks.push_back(duty_as_task(api::Duty(view.json())));
  }
  return subjects;
}

// Only the node knows which institutions are eligible for a task that names a role.
Result<void> TaskList::add_eligible_actors(const std::string& key, Subject& subject) {
  for (boost::json::value& task : subject.tasks) {
    for (const std::string& oid : candidates_[text_at(object_in(task), "role")]) {
      CIRCULA_TRY(const auto page, nodes_.get(fmt::format("/v1/tasks?of={}&for={}&limit=1",
                                                          percent_encoded(key), percent_encoded(oid))));
      for (const boost::json::value& found : array_at(page, "subjects")) {
        if (text_at(object_in(found), "subject") != key) continue;
        for (const boost::json::value& own : array_at(object_in(found), "tasks")) {
          if (task_name(object_in(own)) == task_name(object_in(task)))
            task.at("actors").as_array().emplace_back(oid);
        }
      }
    }
  }
  return {};
}

Result<std::optional<std::uint64_t>> TaskList::read_page(std::optional<std::uint64_t> cursor, int limit,
                                                         std::int64_t ledger_ms) {
  std::string prefix(of_ == Of::kDuties ? kDutyPrefix : "");
  std::string target =
      fmt::format("{}limit={}{}", of_ == Of::kTasks ? "/v1/tasks?" : "/v1/duties?status=open,overdue&", limit,
                  cursor ? fmt::format("&cursor={}", *cursor) : "");
  const std::uint64_t recipient = cursor.value_or(0);
  if (of_ == Of::kReminders) {
    if (recipient >= recipients_.size()) return std::optional<std::uint64_t>();
    CIRCULA_TRY(announce_late_tasks(site_, recipients_[recipient]));
    prefix = fmt::format("{}{}:", kReminderPrefix, recipients_[recipient]);
    target = "/v1/tasks?limit=1&for=" + recipients_[recipient];
  }
  CIRCULA_TRY(auto page, api::as<api::Tasks>(nodes_.get(target)));
  std::map<std::string, Subject> changed;
  for (auto& [key, subject] : subjects_in(page, prefix)) {
    // The other actors have their own rows.
    if (of_ == Of::kReminders) {
      for (boost::json::value& task : subject.tasks)
        task.as_object()["actors"] = boost::json::array{recipients_[recipient]};
    }
    subject.fingerprint = fingerprint_of(subject.tasks, candidates_);
    const auto known = known_.find(key);
    if (known == known_.end() && subject.tasks.empty()) continue;
    if (known != known_.end()) {
      Known& last = known->second;
      last.sweep = sweep_;
      if (last.fingerprint == subject.fingerprint && !last.is_due(ledger_ms)) continue;
    }
    CIRCULA_TRY(add_eligible_actors(key, subject));
    changed.emplace(key, std::move(subject));
  }
  std::map<std::string, Known> written;
  CIRCULA_TRY(site_.store.write([&](Sql& sql) -> Result<void> {
    for (const auto& [key, subject] : changed)
      written[key] = {subject.fingerprint, announce_tasks(sql, key, subject, ledger_ms), sweep_};
    return {};
  }));
  for (const auto& [key, known] : written) known_[key] = known;
  return of_ == Of::kReminders ? std::optional(recipient + 1) : cursor_in(page.next());
}

// A cursor is the log index of the next subject's last change.
Result<void> TaskList::read_head(std::int64_t ledger_ms) {
  CIRCULA_TRY(load());
  if (of_ == Of::kReminders) return {};
  CIRCULA_TRY(const auto first, read_page(std::nullopt, kHeadPage, ledger_ms));
  for (auto cursor = first; cursor && head_cursor_ && *cursor > *head_cursor_;) {
    CIRCULA_TRY(cursor, read_page(cursor, kHeadPage, ledger_ms));
  }
  head_cursor_ = first.value_or(0);
  return {};
}

Result<void> TaskList::forget_unseen(std::int64_t ledger_ms) {
  CIRCULA_TRY(site_.store.write([&](Sql& sql) -> Result<void> {
    for (const auto& [key, known] : known_) {
      if (known.sweep != sweep_) announce_tasks(sql, key, {}, ledger_ms);
    }
    return {};
  }));
  std::erase_if(known_, [&](const auto& entry) { return entry.second.sweep != sweep_; });
  ++sweep_;
  return {};
}

bool TaskList::has_due_reminder(std::int64_t ledger_ms) const {
  return std::ranges::any_of(known_, [&](const auto& entry) { return entry.second.is_due(ledger_ms); });
}

Result<bool> TaskList::sweep(std::int64_t ledger_ms) {
  if (!head_cursor_) {
    CIRCULA_TRY(read_head(ledger_ms));
  }
  CIRCULA_TRY(sweep_cursor_, read_page(sweep_cursor_, kSweepPage, ledger_ms));
  if (sweep_cursor_) return false;
  // A subject that changed during the sweep has moved to the head.
  CIRCULA_TRY(read_head(ledger_ms));
  CIRCULA_TRY(forget_unseen(ledger_ms));
  return true;
}

}  // namespace circula::cli::portal
