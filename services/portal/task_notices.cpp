#include "services/portal/task_notices.h"

#include <fmt/format.h>
#include <boost/json.hpp>
#include <set>

#include "client/nodes/subject_path.h"
#include "client/text/document_text.h"
#include "client/text/terms.h"
#include "crypto/encoding.h"
#include "ledger/families.h"
#include "node/api/waits.h"

namespace circula::cli::portal {
namespace {

constexpr std::string_view kWaiting = "waiting:", kEscalated = "escalated:";
// A connector normally acts within seconds, and then nobody needs a notice.
constexpr std::int64_t kConnectorsTimeMs = 600'000;

// As taskAddress() of the web UI.
std::string task_link(const std::string& id, api::Task task) {
  if (id.starts_with("ap-")) return "#/inbox/" + id;
  std::string part = task.has_milestone() ? std::to_string(task.milestone()) : task.occasion();
  if (part.empty()) {
    const auto scope = task.scope();
    for (const auto& field : scope.json()) part += (part.empty() ? "" : ".") + text_at(scope, field.key());
  }
  return fmt::format("#/tasks/{}/{}{}", percent_encoded(id), percent_encoded(task.action()),
                     part.empty() ? "" : "/" + percent_encoded(part));
}

std::string object_link(const boost::json::object& label) {
  const std::string id = text_at(label, "id"), kind = text_at(label, "kind");
  const bool is_deal = kind == "order" || kind == "contract" || kind == "dispute";
  return fmt::format("#/{}/{}",
                     is_deal              ? "deal"
                     : kind == "approval" ? "inbox"
                                          : "object/" + kind,
                     percent_encoded(id));
}

// "accept or reject the delivery (order or-7zq2ex)"
std::string step_text(const boost::json::object& label, const std::string& action) {
  const std::string record = text_at(label, "record"), name = text_at(label, "name");
  const std::string kind =
      word(output_language(), "subjects", label.contains("is_deal") ? "order" : text_at(label, "kind"));
  return with_remark(word(output_language(), "task_actions", action),
                     record.empty() ? kind + " " + name : word(output_language(), "records", record));
}

std::string task_text(const boost::json::object& label, api::Task task, bool is_reminder) {
  const std::string step = step_text(label, task.action());
  std::string text = is_reminder ? tr("Reminder: {}", step) : tr("To do: {}", step);
  // All three parties have this task before any contract exists.
  if (task.action() == "sign_contract")
    text +=
        "\n" + tr("One party drafts it, normally the seller. The others then receive a signature request.");
  if (task.action() == "accept") text += "\n" + tr("Download or try the data first, and check it.");
  if (task.action() == "review_policy")
    text += "\n" + tr("If you agree with the change, no action is needed.");
  const std::uint64_t due_ms = task.due_ms();
  if (due_ms == 0) return text;
  const std::string otherwise = task.otherwise();
  return text + "\n" +
         (otherwise.empty() ? tr("Due before {} (UTC+8).", minute_text(due_ms))
                            : tr("Due before {} (UTC+8). Otherwise {}.", minute_text(due_ms),
                                 word(output_language(), "task_outcomes", otherwise)));
}

Notice late_notice(const boost::json::object& label, api::Task task, bool is_actor) {
  return {[=] { return late_text(step_text(label, task.action()), task.action(), is_actor); },
          is_actor ? task_link(text_at(label, "id"), task) : object_link(label)};
}

class Announcement {
 public:
  Announcement(Sql& sql, const std::string& key, const AnnouncedSubject& subject, std::int64_t ledger_ms)
      : sql_(sql), key_(key), subject_(subject), ledger_ms_(ledger_ms) {
    for (auto row = sql.query("SELECT * FROM tasks WHERE subject = ?", key); row.executeStep();)
      earlier_[{text_in(row, "task"), text_in(row, "actor")}] = number_in(row, "remind_ms");
    if (!earlier_.empty()) sql.run("DELETE FROM tasks WHERE subject = ?", key);
  }

  std::int64_t run() {
    for (const api::Task task : subject_.tasks) {
      const bool is_automatic = node::api::wait_of(task.action()).is_automatic;
      const std::int64_t start_ms =
          is_automatic ? static_cast<std::int64_t>(task.since_ms()) + kConnectorsTimeMs : 0;
      for (const std::string& actor : task.actors()) tell_actor(task, actor, start_ms);
      for (const std::string& party : task.waiting()) {
        concerned_.insert(party);
        if (start_ms <= ledger_ms_) tell_other(task, kWaiting, party);
      }
      if (const std::string party = task.escalates_to(); !party.empty() && !concerned_.contains(party))
        tell_other(task, kEscalated, party);
    }
    tell_of_ended_waits();
    return next_ms_;
  }

 private:
  [[nodiscard]] std::int64_t if_ahead(std::int64_t time_ms) const {
    return time_ms > ledger_ms_ ? time_ms : 0;
  }
  [[nodiscard]] static std::int64_t first_of(std::initializer_list<std::int64_t> times) {
    return std::ranges::min(times, {},
                            [](std::int64_t time_ms) { return time_ms == 0 ? INT64_MAX : time_ms; });
  }

  // False for a second task of that name.
  bool store(const std::string& name, const std::string& party, api::Task task, std::int64_t remind_ms) {
    next_ms_ = first_of({next_ms_, remind_ms});
    return sql_.run("INSERT OR IGNORE INTO tasks VALUES (?, ?, ?, ?, ?, ?)", key_, name, party,
                    subject_.fingerprint, static_cast<std::int64_t>(task.due_ms()), remind_ms) != 0;
  }

  void tell_actor(api::Task task, const std::string& actor, std::int64_t start_ms) {
    concerned_.insert(actor);
    if (task.action() == "renew" &&
        sql_.number("SELECT count(*) FROM dismissed WHERE buyer = ? AND contract = ?", actor,
                    api::TaskSubject(subject_.label).id()) != 0)
      return;
    const auto due_ms = static_cast<std::int64_t>(task.due_ms()),
               late_ms = static_cast<std::int64_t>(task.late_from_ms());
    const auto seen = earlier_.find({task_name(task), actor});
    const bool is_new = seen == earlier_.end();
    if (!is_new && (seen->second == 0 || seen->second > ledger_ms_))
      return (void)store(task_name(task), actor, task, seen->second);
    const std::int64_t reminder_ms = next_reminder_ms(due_ms, ledger_ms_);
    const bool has_started = start_ms <= ledger_ms_;
    if (!store(task_name(task), actor, task,
               has_started ? first_of({reminder_ms, if_ahead(late_ms)}) : start_ms) ||
        !has_started)
      return;
    const bool is_first = is_new || seen->second <= start_ms;
    if (!is_first && seen->second <= late_ms && late_ms <= ledger_ms_)
      return notify(sql_, actor, late_notice(subject_.label, task, true));
    // If no reminder follows, the next summary could come too late.
    notify(sql_, actor,
           {[&] { return task_text(subject_.label, task, !is_first); },
            task_link(text_at(subject_.label, "id"), task), is_first && (due_ms == 0 || reminder_ms != 0)});
  }

  // Its row contains all that the notice of the end needs.
  void tell_other(api::Task task, std::string_view role, const std::string& party) {
    const std::string name =
        boost::json::serialize(boost::json::array{task.action(), task.milestone(), subject_.label});
    const std::string row = std::string(role) + party;
    const auto seen = earlier_.find({name, row});
    const bool was_told = seen != earlier_.end() && seen->second == 0;
    const auto late_ms = was_told ? 0 : static_cast<std::int64_t>(task.late_from_ms());
    if (store(name, row, task, if_ahead(late_ms)) && late_ms != 0 && late_ms <= ledger_ms_)
      notify(sql_, party, late_notice(subject_.label, task, false));
  }

  // A party that now acts, or waits for a later step, hears of that instead.
  void tell_of_ended_waits() {
    for (const auto& [row, remind_ms] : earlier_) {
      if (!row.second.starts_with(kWaiting)) continue;
      const std::string party = row.second.substr(kWaiting.size());
      if (!concerned_.insert(party).second) continue;
      const boost::json::value ended = boost::json::parse(row.first);
      const boost::json::object& label = ended.at(2).as_object();
      notify(sql_, party,
             {[&] {
                return tr("No longer pending: {}", step_text(label, std::string(ended.at(0).as_string()))) +
                       "\n" + tr("Open the link to see the outcome.");
              },
              object_link(label), true});
    }
  }

  Sql& sql_;
  const std::string& key_;
  const AnnouncedSubject& subject_;
  const std::int64_t ledger_ms_;
  std::map<std::pair<std::string, std::string>, std::int64_t>
      earlier_;  // times of the next notices, by task and party
  std::set<std::string> concerned_;
  std::int64_t next_ms_ = 0;
};

}  // namespace

std::int64_t next_reminder_ms(std::int64_t due_ms, std::int64_t now_ms) {
  for (const std::int64_t before_ms : {3 * kDayMs, kDayMs}) {
    if (due_ms - before_ms > now_ms + kHourMs) return due_ms - before_ms;
  }
  return 0;
}

std::string task_name(api::Task task) {
  return fmt::format("{}/{}/{}/{}/{}", task.action(), task.milestone(), task.occasion(),
                     boost::json::serialize(task.scope().json()), task.due_ms());
}

std::string late_text(const std::string& step, std::string_view action, bool is_actor) {
  return (is_actor ? tr("Late: {}", step) : tr("Another party is late: {}", step)) + "\n" +
         tr("Until it is done, {}.",
            word(output_language(), "task_outcomes", node::api::wait_of(action).meanwhile));
}

boost::json::object subject_label(const boost::json::object& view) {
  const api::TaskSubject subject(view);
  const std::string id = subject.id(), kind = subject.subject().substr(0, subject.subject().find('/'));
  const auto order = subject.fields<api::ContractState>().order();
  boost::json::object label{
      {"id", id}, {"kind", kind}, {"name", brief_id(kind == "contract" && !order.empty() ? order : id)}};
  if (kind == "order" || kind == "contract") label["is_deal"] = true;
  if (kind == "asset") label["name"] = subject.fields<api::AssetState>().description().title();
  if (kind == "product") label["name"] = subject.fields<api::ProductState>().title();
  ledger::proto::Record draft;
  const auto bytes = crypto::from_hex(kind == "approval" ? subject.fields<api::ApprovalState>().draft() : "");
  if (bytes && draft.ParseFromString(std::string(crypto::as_text(*bytes)))) {
    if (const auto* type = ledger::rule_book().newest().find_record_type(draft.type(), draft.version()))
      label["record"] = type->name;
  }
  return label;
}

std::int64_t announce_tasks(Sql& sql, const std::string& key, const AnnouncedSubject& subject,
                            std::int64_t ledger_ms) {
  return Announcement(sql, key, subject, ledger_ms).run();
}

}  // namespace circula::cli::portal
