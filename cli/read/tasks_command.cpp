#include "cli/read/tasks_command.h"

#include <boost/json.hpp>
#include <map>

#include "cli/shell/shell.h"
#include "cli/summaries/telling.h"
#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "client/nodes/subjects.h"
#include "client/text/amount.h"
#include "client/text/document_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/clearing/clearing.pb.h"
#include "ledger/values/organisation_code.h"
#include "node/messages/message_json.h"

namespace circula::cli {
namespace {

// The start of the command that issues the attestation of a task `attest_KIND`.
std::string attest_command_row(const ClientContext& context, api::Task task) {
  const auto scope = task.scope();
  if (!ledger::parse_object_name(scope.subject())) return {};
  const std::string action = task.action();
  std::vector<std::string> words{"submit", "attest", code_text(action.substr(action.find('_') + 1)),
                                 scope.subject()};
  if (scope.has_version())
    return "    " +
           tr("Engage an accredited assessor for version {} of {}.\n", scope.version(), words.back());
  if (ledger::check_oid(scope.recipient())) words.insert(words.end(), {"--recipient", scope.recipient()});
  return "  " + tr("  Next: {}\n", context.next_command(std::move(words)) + " …");
}

std::string task_rows(Names& names, const std::string& id, api::Task task) {
  const auto label = [&](std::string_view list, std::string_view field) {
    return word_or(output_language(), list, text_at(task, field), code_text(text_at(task, field)));
  };
  std::string action = label("task_actions", "action");
  if (task.has_milestone()) action = tr("{} (milestone {})", action, task.milestone());
  if (task.has_occasion()) action = with_remark(action, code_text(short_id(task.occasion())));
  if (task.optional()) action = tr("{} (optional)", action);
  std::vector<std::string> actors;
  for (const std::string& oid : task.actors()) {
    actors.push_back(names.described(code_text(oid)));
  }
  if (actors.empty()) actors.push_back(term_text(task.role()));
  std::string text =
      "  " + code_text(short_id(id)) + "  " + action + "\n" + tr("    Action by: {}\n", enumerated(actors));
  if (task.since_ms() != 0) {
    const std::string since = minute_text(task.since_ms());
    text += tr("    Since: {}\n", task.late() && !task.overdue() ? with_remark(since, tr("LATE")) : since);
  }
  if (task.has_due_ms()) {
    const std::string due = last_valid_text(static_cast<std::int64_t>(task.due_ms()) / 1000);
    text += tr("    Due by: {}\n", task.overdue() ? with_remark(due, tr("OVERDUE")) : due);
  }
  if (task.has_otherwise()) text += tr("    After the deadline: {}\n", label("task_outcomes", "otherwise"));
  if (!task.has_otherwise() && !task.optional() && !task.meanwhile().empty())
    text += tr("    Until then: {}\n", label("task_outcomes", "meanwhile"));
  if (const auto cause = task.cause(); !cause.empty())
    text += tr("    Cause: {}\n", quoted_text(translated(node::detail_at(cause))));
  if (const auto blocked = task.blocked(); !blocked.empty())
    text += "    " + tr("Currently BLOCKED, {}: {}.\n", code_text(blocked.code()),
                        quoted_text(translated(node::detail_at(blocked))));
  return text + attest_command_row(names.client().context(), task);
}

// The payment that a task of a clearing cycle concerns, and the command that records it.
Result<std::string> clearing_payment_rows(Names& names, api::TaskSubject subject, api::Task task) {
  const std::string id = subject.id();
  if (subject.kind() != "cycle" || !ledger::parse_object_name(id)) return {};
  CIRCULA_TRY(const auto cycle, decode_subject<ledger::proto::CycleState>(subject));
  const bool pays = task.has_occasion();
  const std::uint64_t number = pays ? number_at(task, "occasion") : task.scope().payment();
  if (number == 0 || std::cmp_greater(number, cycle.payments_size())) return {};
  const auto& payment = cycle.payments(static_cast<int>(number - 1));
  const std::string &from = payment.from(), &to = payment.to();
  if (!ledger::check_oid(from) || !ledger::check_oid(to)) return {};
  const std::string amount = amount_text(payment.amount_minor(), code_text(cycle.currency()));
  const std::string command = names.client().context().next_command(
      {"submit", "clearing", pays ? "paid" : "received", id, "--from", from, "--to", to});
  return "    " + tr("Payment: {} from {} to {}\n", amount, names.described(from), names.described(to)) +
         "  " + tr("  Next: {}\n", command + " --reference …");
}

std::string awaited_draft_rows(Shell& shell, Names& names, api::TaskSubject subject) {
  if (subject.kind() != "approval") return {};
  const auto fields = subject.fields<api::ApprovalState>();
  const auto bytes = crypto::from_hex(fields.draft());
  const std::string id = subject.id();
  ledger::proto::Record record;
  if (!bytes || !ledger::parse_object_name(id) ||
      !record.ParseFromString(std::string(crypto::as_text(*bytes))))
    return {};
  const std::string summary = tr("Draft from {}: {}", names.described(code_text(fields.requester())),
                                 words_of(record, telling_of(names)).says);
  return "    " + sentence_rows(summary, {4, 6, shell.terminal().width()}) + "\n  " +
         tr("  Next: {}\n", shell.next_command({"approval", "give", id}));
}

Result<std::string> awaited_text(NodeClient& client, Names& names, const std::string& oid) {
  const auto subjects = client.get_all("/v1/tasks?limit=1000&waiting=" + percent_encoded(oid), "subjects");
  // A node of release 0.5.0 does not know the parameter.
  if (!subjects) return subjects.error().code == Code::E_REQUEST ? Result<std::string>("") : subjects.error();
  std::string text;
  for (const api::TaskSubject subject : *subjects) {
    for (const auto& task : subject.tasks())
      text += task.upcoming() ? "" : task_rows(names, subject.id(), task);
  }
  return text.empty() ? text : tr("Waiting for others (reported by the node, unverified):\n") + text;
}

}  // namespace

Result<std::string> tasks_text(Shell& shell, Names& names, const boost::json::array& subjects) {
  std::multimap<std::uint64_t, std::string> by_deadline;
  for (const api::TaskSubject subject : subjects) {
    for (const auto& task : subject.tasks()) {
      if (task.upcoming()) continue;
      CIRCULA_TRY(const auto payment, clearing_payment_rows(names, subject, task));
      by_deadline.emplace(
          task.has_due_ms() ? task.due_ms() : UINT64_MAX,
          task_rows(names, subject.id(), task) + payment + awaited_draft_rows(shell, names, subject));
    }
  }
  std::string text;
  for (const auto& row : by_deadline) text += row.second;
  return text.empty() ? text : tr("Pending tasks (reported by the node, unverified):\n") + text;
}

Result<int> show_tasks(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"--for", "--all"}));
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home, NamesFrom::kLedgerToo);
  CIRCULA_TRY(client.open_session());
  CIRCULA_TRY(const auto caller, api::as<api::WhoAmI>(client.get("/v1/whoami")));
  std::string target = "/v1/tasks?limit=1000";
  if (arguments.has("OBJECT")) {
    CIRCULA_TRY(const auto path, subject_path(names, arguments.id("OBJECT"), {}));
    target += "&of=" + percent_encoded(path);
  }
  const bool is_own = !arguments.has("for") && !arguments.has("OBJECT") && !arguments.has("all");
  if (arguments.has("for")) {
    CIRCULA_TRY(const auto oid, names.organisation(arguments.text("for")));
    target += "&for=" + percent_encoded(oid);
  } else if (is_own) {
    target += "&for=" + percent_encoded(caller.oid());
  }
  CIRCULA_TRY(const auto subjects, client.get_all(target, "subjects"));
  CIRCULA_TRY(auto text, shell.json() ? std::string() : tasks_text(shell, names, subjects));
  if (text.empty()) text = tr("No pending tasks.\n");
  if (is_own && !shell.json()) {
    CIRCULA_TRY(const auto awaited, awaited_text(client, names, caller.oid()));
    text += awaited;
  }
  shell.answer("tasks", {{"subjects", subjects}}, text);
  return 0;
}

}  // namespace circula::cli
