// Tasks are the pending actions on a subject. Each family derives them from the state and ledger time, using the
// checks of its rules. They are not stored and are not part of consensus.
//
// Invariants
//  1. a task function changes nothing and does not depend on signers;
//  2. only open subjects have tasks, apart from reminders/. Whether a subject is open depends on its fields alone, so
//     nodes can index it;
//  3. the actors of a private subject's tasks are its parties or their successors.
//
// A duty is a task that regulators supervise. It can arise on a closed subject, is kept after it is fulfilled, and is
// private even if its subject is public.
#pragma once

#include "crypto/encoding.h"
#include "ledger/state/execution.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

struct Task {
  std::string_view action;  // labelled in definitions/documents/words.json, as is `otherwise`
  std::vector<std::string> actors = {};
  std::string_view role = {};  // set if any eligible organisation of this kind can act
  std::uint64_t due_ms = 0;    // exclusive; 0: no deadline
  std::string_view otherwise = {};
  bool optional = false;  // a right rather than a duty
  std::uint32_t milestone = 0;
  Result<void> permitted = {};  // an error while the action is blocked, for example by a guard
  std::map<std::string_view, std::string> scope =
      {};                           // of the attestation to issue, by field, as users write it
  std::optional<Error> cause = {};  // the failure that the action repairs
  bool is_upcoming = false;         // its time has not come, but connectors plan with it
  // These replace the fields that the action's row in definitions/waits.json names.
  Seconds since_s = 0;
  std::vector<std::string> waiting = {};
};

struct Duty {
  std::string_view action;  // labelled like a task's
  std::string owed_by;
  std::string owed_to = {};     // also reads the duty
  std::string ordered_by = {};  // a regulator, which reads the duty even outside its scope
  std::string title = {};       // "as-…" or "pd-…"
  std::string occasion = {};    // distinguishes a subject's duties with the same action: an id or a year
  Seconds due_s = 0;            // exclusive
  Seconds done_s = 0;           // 0: not fulfilled
  SubjectKey evidence = {};     // the subject that fulfilled it
  Result<void> permitted = {};
  bool is_unfulfilled = false;  // `done_s` is the end of its subject, after the deadline
  Seconds since_s = 0;          // as in Task

  [[nodiscard]] bool is_overdue(std::uint64_t time_ms) const {
    return done_s == 0 && ledger_ms(due_s) <= time_ms;
  }
};

// The organisation that can owe duties on a subject. Empty if other subjects determine it; nullopt if there is none.
using Obligor = std::optional<std::string>;

// The input and output of Family::tasks.
class TaskList {
 public:
  const SubjectKey& key;
  const google::protobuf::Descriptor* type;
  std::string fields;              // a task function applies any deadline that has passed but is unprocessed
  Execution* execution = nullptr;  // null: only determine the flags
  std::string candidate = {};      // an organisation to list as an actor of the roles that it is eligible for

  bool has_rule = false;
  bool is_open = false;
  bool can_have_tasks = false;
  std::vector<Task> tasks = {};
  Obligor obligor = {};
  bool has_own_duties = false;  // that need no recall and no withdrawal of consent
  std::vector<Duty> duties = {};
  std::shared_ptr<void> last_parsed = {};

  // Null if `fields` is malformed. Without an execution nothing changes them, so the rules share one message.
  // REQUIRES: `Fields` is the message of `type`.
  template <class Fields>
  [[nodiscard]] std::shared_ptr<Fields> parsed() {
    if (!last_parsed || execution != nullptr) {
      auto message = std::make_shared<Fields>();
      last_parsed = message->ParseFromString(fields) ? std::move(message) : nullptr;
    }
    return std::static_pointer_cast<Fields>(last_parsed);
  }
  // REQUIRES: the key is <kind>/<id>.
  [[nodiscard]] ShortId id() const {
    return crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1)).value();
  }
  void add(Task task) { tasks.push_back(std::move(task)); }
};

// A Family::tasks for subjects with these fields. `is_open` takes the fields; each of `add` takes the execution, the
// fields and the list.
template <class Fields, auto is_open, auto... add>
void task_rule(TaskList& list) {
  if (list.type != Fields::descriptor()) return;
  list.has_rule = true;
  const auto fields = list.parsed<Fields>();
  if (!fields || !is_open(*fields)) return;
  list.is_open = true;
  list.can_have_tasks |= sizeof...(add) != 0;
  if (list.execution != nullptr) (add(*list.execution, *fields, list), ...);
}

// The same for duties. `obligor` and `needs_cause` take the fields alone, so that nodes can index the subject.
// `needs_cause` tells whether only a recall or a withdrawal of consent can give it a duty.
template <class Fields, Obligor (*obligor)(const Fields&), auto add,
          auto needs_cause = [](const Fields&) { return false; }>
void duty_rule(TaskList& list) {
  if (list.type != Fields::descriptor()) return;
  list.has_rule = true;
  const auto fields = list.parsed<Fields>();
  const Obligor found = fields ? obligor(*fields) : std::nullopt;
  if (!found) return;
  list.obligor = !list.obligor || list.obligor == found ? *found : std::string();
  list.has_own_duties |= !needs_cause(*fields);
  if (list.execution != nullptr) add(*list.execution, *fields, list);
}

}  // namespace circula::ledger
