#include "services/portal/account_log.h"

#include "ledger/values/calendar.h"
#include "node/runtime/event_log.h"
#include "services/portal/accounts.h"

namespace circula::cli::portal {
namespace {

constexpr std::int64_t kMinuteMs = 60'000, kMinutesPerDay = 1440, kKeptDays = 190;
constexpr std::int64_t kFailuresToTell = 10;

std::optional<SiteAccount> account_of(Sql& sql, const Attempt& attempt) {
  auto ids = sql.texts("SELECT account FROM devices WHERE device = ?", attempt.device);
  if (ids.empty())
    ids = sql.texts(
        "SELECT id FROM accounts WHERE mail = ifnull(nullif(?, ''), (SELECT mail FROM confirmations WHERE "
        "device = ?)) ORDER BY is_approved DESC",
        attempt.mail, attempt.device);
  return ids.empty() ? std::nullopt : find_account(sql, ids.front());
}

std::string result_of(const Answer& answer) {
  if (answer) return "ok";
  if (answer.error().field == "code") return "wrong_code";
  return answer.error().field == "proof" ? "wrong_password" : std::string(ledger::name(answer.error().code));
}

void log_attempt(Sql& sql, const SiteAccount& account, const char* event, const std::string& result,
                 const std::string& address) {
  const std::int64_t time_ms = now_ms(), minute = time_ms / kMinuteMs;
  sql.run(
      "INSERT INTO account_log VALUES (?, ?, ?, ?, ?, ?, 1, ?) ON CONFLICT DO UPDATE SET count = count + 1",
      ledger::format_time(time_ms / 1000), account.id, account.oid, event, result, address, minute);
  // By calendar days, so that a steady attack causes one mail a day.
  if (!result.starts_with("wrong") ||
      sql.number(
          "SELECT sum(count) FROM account_log WHERE account = ? AND minute >= ? AND result GLOB 'wrong*'",
          account.id, minute - minute % kMinutesPerDay) != kFailuresToTell)
    return;
  mail_owner(sql, account, [&] {
    return tr("Repeated failures to sign in to your site account") + "\n" +
           tr("{} wrong codes or passwords were entered, the last from {}. If this was not you, check your "
              "devices under Settings, and change the passwords of your account and your mailbox.",
              kFailuresToTell, address);
  });
}

}  // namespace

Answer write_attempt(const Call& call, const Attempt& attempt, const std::function<Answer(Sql&)>& work) {
  Answer answer;
  std::optional<SiteAccount> account;
  CIRCULA_TRY(call.site.store.write([&](Sql& sql) -> Result<void> {
    account = account_of(sql, attempt);
    sql.run("SAVEPOINT attempt");
    answer = work(sql);
    const std::string result = result_of(answer);
    if (!answer && !result.starts_with("wrong")) sql.run("ROLLBACK TO attempt");
    if (!account) account = account_of(sql, attempt);
    if (account) log_attempt(sql, *account, attempt.event, result, call.request.remote);
    return {};
  }));
  node::log_event(node::LogLevel::kInfo, "account_event",
                  {{"action", attempt.event},
                   {"result", result_of(answer)},
                   {"account", account ? account->id : ""},
                   {"oid", account ? account->oid : ""},
                   {"address", call.request.remote}});
  return answer;
}

void forget_old_attempts(Sql& sql) {
  sql.run("DELETE FROM account_log WHERE minute < ?", now_ms() / kMinuteMs - kKeptDays * kMinutesPerDay);
}

}  // namespace circula::cli::portal
