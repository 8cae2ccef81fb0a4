// Follows one of the node's lists, /v1/tasks or /v1/duties, and passes its changes to task_notices.h.
//
// The list has the most recently changed subjects first. Reading its head finds the tasks that records cause, and a slower
// sweep through all of it finds those that time causes, the reminders, and the tasks that have gone. Neither depends on
// the number of members. The node lists reminders only for one organisation, so their sweep asks for each recipient.
// That sweep also announces the portal's own late tasks.
//
// Invariants
//  1. a task's row and its notice are written in one transaction, so a crash neither loses nor repeats one;
//  2. a reminder is queued only from a response that shows the task as open.
// Thread rule: one thread.
#pragma once

#include <unordered_map>

#include "services/portal/site.h"
#include "services/portal/task_notices.h"

namespace circula::cli::portal {

class TaskList {
 public:
  enum class Of : std::uint8_t { kTasks, kDuties, kReminders };
  // The institutions that receive notices, by the role in which they can take on a task.
  using Candidates = std::map<std::string, std::vector<std::string>>;

  TaskList(Site& site, Nodes& nodes, Of of) : site_(site), nodes_(nodes), of_(of) {}

  [[nodiscard]] Result<void> read_head(std::int64_t ledger_ms);
  // Reads one page. Returns true at the end of the list, and starts again with the next call.
  [[nodiscard]] Result<bool> sweep(std::int64_t ledger_ms);

  [[nodiscard]] bool has_due_reminder(std::int64_t ledger_ms) const;

 private:
  // What the table has for a subject, so that an unchanged one costs no query.
  struct Known {
    std::int64_t fingerprint = 0, remind_ms = 0;
    std::uint64_t sweep = 0;  // in which it was last seen

    [[nodiscard]] bool is_due(std::int64_t ledger_ms) const {
      return remind_ms != 0 && remind_ms <= ledger_ms;
    }
  };
  using Subject = AnnouncedSubject;

  [[nodiscard]] Result<void> load();
  // Returns the cursor of the next page.
  [[nodiscard]] Result<std::optional<std::uint64_t>> read_page(std::optional<std::uint64_t> cursor, int limit,
                                                               std::int64_t ledger_ms);
  [[nodiscard]] std::map<std::string, Subject> subjects_in(const boost::json::object& page,
                                                           const std::string& prefix) const;
  [[nodiscard]] Result<void> add_eligible_actors(const std::string& key, Subject& subject);
  [[nodiscard]] Result<void> forget_unseen(std::int64_t ledger_ms);

  Site& site_;
  Nodes& nodes_;
  const Of of_;
  bool is_loaded_ = false;
  std::unordered_map<std::string, Known> known_;
  Candidates candidates_;
  std::vector<std::string>
      recipients_;  // of the running sweep of reminders, whose cursor is an index into them
  std::optional<std::uint64_t> head_cursor_;  // everything newer has been read; 0: the whole list
  std::optional<std::uint64_t> sweep_cursor_;
  std::uint64_t sweep_ = 1;
};

}  // namespace circula::cli::portal
