// What honest members do about their tasks.
#pragma once

#include "ledger/tasks.h"
#include "tests/adversary/world.h"

namespace circula::ledger::testing {

struct PendingTask {
  SubjectKey key;
  Task task;

  [[nodiscard]] std::string name() const;
};

// Of the subjects whose keys start with `prefix`, with reminders and open duties.
[[nodiscard]] std::vector<PendingTask> pending_tasks(World& world, std::string_view prefix = {});

// A record of this move for the task's subject and milestone, with `actor` as its author. It may be invalid.
[[nodiscard]] std::optional<Attempt> attempt_at(World& world, const std::string& move,
                                                const PendingTask& pending, const std::string& actor);

using Refusals = std::map<Code, std::string>;

// Plays the moves of the task's action until one is accepted. Returns the refusals, or nothing after a success.
[[nodiscard]] Refusals work_on(World& world, const PendingTask& pending);

}  // namespace circula::ledger::testing
