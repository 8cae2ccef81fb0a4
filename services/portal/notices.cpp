#include "services/portal/notices.h"

#include <boost/json.hpp>

#include "client/nodes/subject_path.h"
#include "client/text/document_text.h"
#include "ledger/values/calendar.h"
#include "ledger/values/object_id.h"
#include "services/portal/call.h"

namespace circula::cli::portal {
namespace {

std::string message_text(const std::string& thread) {
  if (thread.starts_with("request.")) return tr("New message about a request for data");
  const auto object = ledger::parse_object_name(thread.substr(0, thread.find('.')));
  if (!object) return tr("New message from an applicant");
  const std::string_view kind =
      std::ranges::find(ledger::object_kinds(), object->kind, &ledger::ObjectKindRow::kind)->name;
  return tr("New message ({} {})", word(output_language(), "subjects", kind), brief_id(thread));
}

}  // namespace

Notice message_notice(const std::string& thread, bool is_for_applicant) {
  if (is_for_applicant) return {[] { return tr("New message about your application"); }, "#/join"};
  return {[=] { return message_text(thread); }, "#/messages/" + percent_encoded(thread), true};
}

Notice application_notice(const std::string& id, std::string_view kind) {
  return {[kind = std::string(kind)] {
            return kind == "join"  ? tr("To do: review an application to join")
                   : kind == "key" ? tr("To do: review a request for a key")
                                   : tr("To do: review a request for key recovery");
          },
          "#/applications/" + id, true};
}

Notice refund_request_notice(const std::string& order) {
  return {[=] {
            return tr("To do: {} ({})", word(output_language(), "task_actions", "answer_refund"),
                      brief_id(order));
          },
          "#/deal/" + order + "/refund", true};
}

Notice lower_price_notice(const std::string& order) {
  return {[=] { return tr("The price of your purchase has been reduced ({})", brief_id(order)); },
          "#/deal/" + order};
}

Notice invoice_notice(const std::string& contract, const std::string& order) {
  return {
      [=] { return tr("The invoice or settlement note for your purchase is ready ({})", brief_id(order)); },
      "#/deal/" + percent_encoded(contract)};
}

Notice freeze_notice(bool is_lifted) {
  return {[=] {
            return is_lifted ? tr("A regulator has lifted a freeze on data that you bought")
                             : tr("A regulator has frozen data that you bought") + "\n" +
                                   tr("Downloads and API calls are refused until the freeze is lifted.");
          },
          "#/purchases"};
}

Notice own_freeze_notice(const std::string& order, bool is_lifted) {
  return {[=] {
            return is_lifted ? tr("A regulator has lifted a freeze on your data or money")
                             : tr("A regulator has frozen your data or money");
          },
          "#/regulatory-orders/" + percent_encoded(order)};
}

Notice decision_notice(bool is_approved, bool is_on_site) {
  return {[=] {
            return (is_approved ? tr("Your application was approved") : tr("Your application was refused")) +
                   "\n" +
                   (is_on_site ? tr("Open the link to continue.")
                               : tr("Open the signing app, and sign in with your backup file."));
          },
          "#/join"};
}

void notify(Sql& sql, const std::string& party, const Notice& notice, std::int64_t channel) {
  auto recipient = sql.query("SELECT language, immediate FROM recipients WHERE party = ?", party);
  if (!recipient.executeStep() || (notice.is_deferrable && number_in(recipient, "immediate") == 0)) return;
  const LanguageScope language(language_named(text_in(recipient, "language")));
  const std::int64_t time_ms = now_ms();
  sql.run(
      "INSERT INTO notices SELECT NULL, id, ?1, ?2, ?3, is_restored FROM channels, portal WHERE party = ?4 "
      "AND ?5 IN (0, id)",
      time_ms, notice.text(), notice.link, party, channel);
  sql.run(
      "UPDATE channels SET due_ms = max(?1, not_before_ms) WHERE party = ?2 AND ?3 IN (0, id) "
      "AND (due_ms IS NULL OR due_ms > ?1)",
      time_ms, party, channel);
}

void notify_person(Sql& sql, const char* prefix, const std::string& mail, const std::string& language,
                   const Notice& notice) {
  constexpr int kWaitingMax = 20;
  const std::string party = prefix + mail;
  if (sql.run("INSERT OR IGNORE INTO recipients (party, name, language) VALUES (?, '', ?)", party,
              language) != 0)
    add_channel(sql, party, kMail, mail, "");
  if (sql.number("SELECT count(*) FROM notices JOIN channels ON channels.id = channel WHERE party = ?",
                 party) < kWaitingMax)
    notify(sql, party, notice);
}

std::int64_t add_channel(Sql& sql, const std::string& party, std::string_view kind,
                         const std::string& address, const std::string& secret) {
  sql.run("INSERT INTO channels (party, kind, address, secret) VALUES (?, ?, ?, ?)", party, kind, address,
          secret);
  return sql.number("SELECT last_insert_rowid()");
}

void queue_summaries(Sql& sql, std::int64_t ledger_ms) {
  const std::int64_t local_ms = ledger_ms + ledger::kUtc8OffsetSeconds * 1000, day = local_ms / kDayMs;
  const auto parties = sql.texts("SELECT party FROM recipients WHERE summary_hour <= ? AND summary_day < ?",
                                 local_ms % kDayMs / kHourMs, day);
  for (const std::string& party : parties) {
    sql.run("UPDATE recipients SET summary_day = ? WHERE party = ?", day, party);
    const std::int64_t open =
        sql.number("SELECT count(*) FROM tasks WHERE actor = ?", party) +
        sql.number("SELECT count(*) FROM applications WHERE status = 'pending' AND reviewer = ?", party);
    const std::int64_t urgent =
        sql.number("SELECT count(*) FROM tasks WHERE actor = ? AND due_ms BETWEEN 1 AND ?", party,
                   ledger_ms + 3 * kDayMs);
    const std::int64_t unread = sql.number("SELECT sum(unread) FROM listed_threads WHERE party = ?", party);
    if (open + unread == 0) continue;
    notify(sql, party,
           {[&] {
              return tr("Daily summary") + "\n" +
                     tr("Open tasks: {}. Overdue or due within 3 days: {}. Unread messages: {}.", open,
                        urgent, unread);
            },
            "#/tasks"});
    // Feishu throttles robots on the hour.
    constexpr std::int64_t kFeishuDelayMs = 180'000;
    sql.run("UPDATE channels SET due_ms = max(due_ms, ?) WHERE party = ? AND kind = 'feishu'",
            now_ms() / kHourMs * kHourMs + kFeishuDelayMs, party);
  }
}

}  // namespace circula::cli::portal
