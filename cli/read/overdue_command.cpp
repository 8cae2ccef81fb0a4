#include "cli/read/overdue_command.h"

#include <boost/json.hpp>
#include <map>

#include "cli/shell/shell.h"
#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "client/text/date_text.h"
#include "client/text/document_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "crypto/try.h"
#include "ledger/values/calendar.h"
#include "node/messages/message_json.h"

namespace circula::cli {
namespace {

std::string duty_status_text(api::Duty duty) {
  const auto status = duty.status();
  const std::string due = date_text(last_valid_text(static_cast<std::int64_t>(duty.due_ms()) / 1000));
  const std::string done = date_text(ledger::day_key(static_cast<std::int64_t>(duty.done_ms()) / 1000));
  if (status == "done") return tr("Done on time, on {}", done);
  if (status == "late") return tr("Done LATE, on {}; was due by {}", done, due);
  return status == "open" ? tr("Not done yet; due by {}", due) : tr("OVERDUE; was due by {}", due);
}

std::string duty_rows(api::Duty duty) {
  const std::string code = duty.action();
  std::string action = word_or(output_language(), "task_actions", code, code_text(code));
  if (duty.has_occasion()) action = with_remark(action, code_text(short_id(duty.occasion())));
  std::string text = "    " + action + "\n      " + duty_status_text(duty) + "\n";
  if (const auto blocked = duty.blocked(); !blocked.empty())
    text += "      " + tr("Currently BLOCKED, {}: {}.\n", code_text(blocked.code()),
                          quoted_text(translated(node::detail_at(blocked))));
  return text;
}

std::string duties_text(Names& names, const boost::json::array& duties,
                        const boost::json::array& recipients) {
  std::map<std::string, std::string> by_heading;
  const auto rows_of = [&](const boost::json::object& row, std::string_view party) -> std::string& {
    const std::string id = text_at(row, "id"), title = text_at(row, "title");
    return by_heading["  " + names.described(code_text(text_at(row, party))) + "  " +
                      (id == title ? "" : code_text(short_id(id)) + "  ") +
                      (ledger::parse_object_name(title) ? names.titled(title) : code_text(title)) + "\n"];
  };
  for (const boost::json::value& recipient : recipients) rows_of(object_in(recipient), "recipient");
  std::map<std::string, std::size_t> counts;
  for (const api::Duty duty : duties) {
    rows_of(duty, "owed_by") += duty_rows(duty);
    ++counts[duty.status().text];
  }
  if (by_heading.empty()) return {};
  std::string text = tr("Duties (reported by the node, unverified):\n");
  for (const auto& [heading, rows] : by_heading)
    text += heading + (rows.empty() ? tr("    Received the data; no erasure is owed\n") : rows);
  if (counts["overdue"] == duties.size()) return text + tr("Overdue duties: {}\n", duties.size());
  return text + tr("Overdue: {}; not yet due: {}; done late: {}; done on time: {}\n", counts["overdue"],
                   counts["open"], counts["late"], counts["done"]);
}

}  // namespace

Result<int> show_overdue(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home, NamesFrom::kLedgerToo);
  const bool only_overdue = !arguments.has("OBJECT") && !arguments.has("all");
  std::string target = only_overdue ? "/v1/duties?limit=1000&status=overdue" : "/v1/duties?limit=1000";
  if (arguments.has("OBJECT")) {
    CIRCULA_TRY(const auto path, subject_path(names, arguments.id("OBJECT"), {}));
    target += "&of=" + percent_encoded(path);
  }
  if (arguments.has("for")) {
    CIRCULA_TRY(const auto oid, names.organisation(arguments.text("for")));
    target += "&for=" + percent_encoded(oid);
  }
  // Recipients are read first, so that one who receives the data in between is not shown without its duties.
  boost::json::array recipients;
  if (arguments.has("OBJECT")) {
    CIRCULA_TRY(recipients, client.get_all(target, "recipients"));
  }
  CIRCULA_TRY(const auto duties, client.get_all(target, "duties"));
  std::string text = shell.json() ? std::string() : duties_text(names, duties, recipients);
  if (text.empty())
    text = only_overdue ? tr("No overdue duties among those that you can access.\n")
                        : tr("No duties or recipients that you can access.\n");
  shell.answer("overdue", {{"duties", duties}, {"recipients", recipients}}, text);
  return 0;
}

}  // namespace circula::cli
