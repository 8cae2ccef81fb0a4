#include "services/portal/task_list.h"

#include <fmt/format.h>
#include <boost/json.hpp>
#include <cstring>
#include <set>

#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "services/portal/notices.h"

namespace circula::cli::portal {
namespace {

constexpr int kHeadPage = 100, kSweepPage = 500;
constexpr std::string_view kDutyPrefix = "duty:";
constexpr std::string_view kTaskRoles[] = {"registrar", "regulator"};

// A task with another deadline is a new one.
std::string task_name(api::Task task) {
  return fmt::format("{}/{}/{}/{}/{}", task.action(), task.milestone(), task.occasion(),
                     boost::json::serialize(task.scope().json()), task.due_ms());
}

bool is_announced(api::Task task) { return !task.optional() || task.has_due_ms(); }

std::int64_t fingerprint_of(const boost::json::array& tasks, TaskList::Candidates& candidates) {
  crypto::Sha256 hash;
  for (const api::Task task : tasks) {
    hash.update(task_name(task)).update(boost::json::serialize(boost::json::value_from(task.actors())));
    for (const std::string& oid : candidates[task.role()]) hash.update(oid);
  }
  std::int64_t fingerprint = 0;
  std::memcpy(&fingerprint, hash.finish().view().data(), sizeof fingerprint);
  return fingerprint;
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

std::int64_t next_reminder_ms(std::int64_t due_ms, std::int64_t now_ms) {
  for (const std::int64_t before_ms : {3 * kDayMs, kDayMs}) {
    if (due_ms - before_ms > now_ms + kHourMs) return due_ms - before_ms;
  }
  return 0;
}

Result<void> TaskList::load() {
  return site_.store.read([&](Sql& sql) -> Result<void> {
    for (const std::string_view role : kTaskRoles)
      candidates_[std::string(role)] = sql.texts("SELECT party FROM recipients WHERE instr(roles, ?)", role);
    if (is_loaded_) return {};
    for (auto row = sql.query("SELECT subject, fingerprint, min(nullif(remind_ms, 0)) AS remind_ms FROM "
                              "tasks GROUP BY subject");
         row.executeStep();) {
      const std::string key = text_in(row, "subject");
      if (key.starts_with(kDutyPrefix) == (of_ == Of::kDuties))
        known_[key] = {number_in(row, "fingerprint"), number_in(row, "remind_ms")};
    }
    is_loaded_ = true;
    return {};
  });
}

std::map<std::string, TaskList::Subject> TaskList::subjects_in(const boost::json::object& page) const {
  std::map<std::string, Subject> subjects;
  for (const boost::json::value& item : array_at(page, of_ == Of::kTasks ? "subjects" : "duties")) {
    const boost::json::object& view = object_in(item);
    Subject& subject = subjects[std::string(of_ == Of::kTasks ? "" : kDutyPrefix) + text_at(view, "subject")];
    subject.id = text_at(view, "id");
    for (const api::Task task : array_at(view, "tasks")) {
      if (is_announced(task)) subject.tasks.push_back(task.json());
    }
    if (of_ == Of::kDuties)
      subject.tasks.push_back(boost::json::object{{"action", text_at(view, "action")},
                                                  {"occasion", text_at(view, "occasion")},
                                                  {"due_ms", text_at(view, "due_ms")},
                                                  {"otherwise", "reported_overdue"},
                                                  {"actors", boost::json::array{text_at(view, "owed_by")}}});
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

TaskList::Known TaskList::announce(Sql& sql, const std::string& key, const Subject& subject,
                                   std::int64_t ledger_ms) const {
  std::map<std::pair<std::string, std::string>, std::int64_t> earlier;  // reminder times, by task and actor
  for (auto row = sql.query("SELECT * FROM tasks WHERE subject = ?", key); row.executeStep();)
    earlier[{text_in(row, "task"), text_in(row, "actor")}] = number_in(row, "remind_ms");
  if (!earlier.empty()) sql.run("DELETE FROM tasks WHERE subject = ?", key);
  Known known{subject.fingerprint, 0, sweep_};
  for (const api::Task task : subject.tasks) {
    const std::string name = task_name(task);
    const std::int64_t due_ms = static_cast<std::int64_t>(task.due_ms());
    for (const std::string& actor : task.actors()) {
      const auto seen = earlier.find({name, actor});
      const bool is_new = seen == earlier.end(),
                 is_due = !is_new && seen->second != 0 && seen->second <= ledger_ms;
      const std::int64_t remind_ms = is_new || is_due ? next_reminder_ms(due_ms, ledger_ms) : seen->second;
      if (sql.run("INSERT OR IGNORE INTO tasks VALUES (?, ?, ?, ?, ?, ?)", key, name, actor,
                  subject.fingerprint, due_ms, remind_ms) == 0)
        continue;
      if (remind_ms != 0 && (known.remind_ms == 0 || remind_ms < known.remind_ms))
        known.remind_ms = remind_ms;
      if (!is_new && !is_due) continue;
      Notice notice = task_notice(subject.id, task, is_due);
      // No reminder will follow, and the next summary could come too late.
      if (due_ms != 0 && remind_ms == 0) notice.is_deferrable = false;
      notify(sql, actor, notice);
    }
  }
  return known;
}

Result<std::optional<std::uint64_t>> TaskList::read_page(std::optional<std::uint64_t> cursor, int limit,
                                                         std::int64_t ledger_ms) {
  CIRCULA_TRY(auto page,
              api::as<api::Tasks>(nodes_.get(fmt::format(
                  "{}limit={}{}", of_ == Of::kTasks ? "/v1/tasks?" : "/v1/duties?status=open,overdue&", limit,
                  cursor ? fmt::format("&cursor={}", *cursor) : ""))));
  std::map<std::string, Subject> changed;
  for (auto& [key, subject] : subjects_in(page)) {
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
    for (const auto& [key, subject] : changed) written[key] = announce(sql, key, subject, ledger_ms);
    return {};
  }));
  for (const auto& [key, known] : written) known_[key] = known;
  return cursor_in(page.next());
}

// A cursor is the log index of the next subject's last change.
Result<void> TaskList::read_head(std::int64_t ledger_ms) {
  CIRCULA_TRY(load());
  CIRCULA_TRY(const auto first, read_page(std::nullopt, kHeadPage, ledger_ms));
  for (auto cursor = first; cursor && head_cursor_ && *cursor > *head_cursor_;) {
    CIRCULA_TRY(cursor, read_page(cursor, kHeadPage, ledger_ms));
  }
  head_cursor_ = first.value_or(0);
  return {};
}

Result<void> TaskList::forget_unseen() {
  CIRCULA_TRY(site_.store.write([&](Sql& sql) -> Result<void> {
    for (const auto& [key, known] : known_) {
      if (known.sweep != sweep_) sql.run("DELETE FROM tasks WHERE subject = ?", key);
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
  CIRCULA_TRY(forget_unseen());
  return true;
}

}  // namespace circula::cli::portal
