#include "node/api/waits.h"

#include <algorithm>
#include <boost/json.hpp>
#include <set>

#include "node/api/views.h"

namespace circula::node::api {

extern const std::string_view kWaitsJson;

namespace {

std::map<std::string, Wait, std::less<>> read_waits() {
  std::map<std::string, Wait, std::less<>> waits;
  const boost::json::value table = boost::json::parse(kWaitsJson);
  for (const auto& [action, value] : table.as_object()) {
    const boost::json::object& row = value.as_object();
    const auto text = [&row](const char* column) {
      return row.contains(column) ? std::string(row.at(column).as_string()) : std::string();
    };
    const auto* days = row.if_contains("patience_days");
    waits[action] = {texts_at(row, "waiting"),
                     text("since"),
                     text("escalates_to"),
                     text("meanwhile"),
                     text("source"),
                     days != nullptr ? ledger::ledger_ms(days->as_int64() * ledger::kSecondsPerDay) : 0,
                     row.contains("automatic")};
  }
  return waits;
}

void put_wait(boost::json::object& view, const ledger::Task& task, const boost::json::object& fields,
              std::uint64_t now_ms) {
  const Wait& wait = wait_of(task.action);
  std::set<std::string> waiting(task.waiting.begin(), task.waiting.end());
  for (const std::string& path : wait.waiting) {
    for (std::string& oid : texts_at(fields, path)) waiting.insert(std::move(oid));
  }
  for (const std::string& actor : task.actors) waiting.erase(actor);
  view["waiting"] = boost::json::array(waiting.begin(), waiting.end());
  view["meanwhile"] = wait.meanwhile;
  const std::uint64_t since_ms = ledger::ledger_ms(task.since_s);
  put_time(view, "since", since_ms);
  if (task.is_upcoming) view["upcoming"] = true;
  std::uint64_t late_ms = wait.patience_ms != 0 ? since_ms + wait.patience_ms : task.due_ms;
  if (task.due_ms != 0) late_ms = std::min(late_ms, task.due_ms);
  if (task.optional || task.is_upcoming || late_ms == 0) return;
  put_time(view, "late_from", late_ms);
  view["late"] = late_ms <= now_ms;
  for (const std::string& oid : texts_at(fields, wait.escalates_to)) view["escalates_to"] = oid;
}

}  // namespace

const Wait& wait_of(std::string_view action) {
  static const auto waits = read_waits();
  static const Wait unknown;
  const auto found = waits.find(action);
  return found != waits.end() ? found->second : unknown;
}

std::vector<std::string> texts_at(const boost::json::object& fields, const std::string& path) {
  const std::size_t slash = path.find('/');
  const boost::json::value* value = fields.if_contains(path.substr(0, slash));
  if (value == nullptr) return {};
  if (value->is_object()) return texts_at(value->get_object(), path.substr(slash + 1));
  if (value->is_array()) return boost::json::value_to<std::vector<std::string>>(*value);
  if (value->is_string() && !value->get_string().empty()) return {std::string(value->get_string())};
  return {};
}

boost::json::object task_view(const ledger::Task& task, const boost::json::object& fields,
                              std::uint64_t now_ms) {
  boost::json::object view{{"action", task.action},
                           {"optional", task.optional},
                           {"overdue", task.due_ms != 0 && task.due_ms <= now_ms}};
  view["actors"] = boost::json::array(task.actors.begin(), task.actors.end());
  if (!task.role.empty()) view["role"] = task.role;
  if (task.milestone != 0) view["milestone"] = task.milestone;
  if (task.due_ms != 0) put_time(view, "due", task.due_ms);
  if (!task.otherwise.empty()) view["otherwise"] = task.otherwise;
  if (!task.scope.empty()) {
    boost::json::object& scope = view["scope"].emplace_object();
    for (const auto& [field, value] : task.scope) scope[field] = value;
  }
  if (!task.permitted) view["blocked"] = refusal_view(task.permitted.error());
  if (task.cause) view["cause"] = refusal_view(*task.cause);
  put_wait(view, task, fields, now_ms);
  return view;
}

}  // namespace circula::node::api
