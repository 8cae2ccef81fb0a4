// Decides who hears of a subject's tasks, and when (docs/reference/portal.md, "Notices").
//
// The table `tasks` has a row for each task and each party that it concerns, with the time of that party's next notice. Only
// an actor's row has its plain code, so that the daily summary counts only those.
#pragma once

#include "services/portal/notices.h"

namespace circula::cli::portal {

// 3 days and 1 day before the deadline, unless that is within the hour. 0 if none is left.
[[nodiscard]] std::int64_t next_reminder_ms(std::int64_t due_ms, std::int64_t now_ms);

// A task with another deadline is a new one.
[[nodiscard]] std::string task_name(api::Task task);

// `step` describes the action in the output language.
[[nodiscard]] std::string late_text(const std::string& step, std::string_view action, bool is_actor);

struct AnnouncedSubject {
  boost::json::object label = {};  // see subject_label()
  boost::json::array tasks = {};
  std::int64_t fingerprint = 0;
};

// What a notice needs of an entry of /v1/tasks or /v1/duties. It names no counterparty, and no product of a deal.
[[nodiscard]] boost::json::object subject_label(const boost::json::object& view);

// Replaces the subject's rows, and queues the notices that are due. Returns the time of the next one, or 0.
std::int64_t announce_tasks(Sql& sql, const std::string& key, const AnnouncedSubject& subject,
                            std::int64_t ledger_ms);

}  // namespace circula::cli::portal
