// What went through an account at an exchange.
#include "cli/display/known_names.h"
#include "cli/display/subject_words.h"
#include "cli/documents/sheet.h"
#include "client/text/amount.h"
#include "client/text/document_text.h"
#include "crypto/try.h"
#include "ledger/proof/statement.h"

namespace circula::cli {
namespace {

namespace json = boost::json;
namespace proto = ledger::proto;

// "account/avail/<owner>@<exchange>/CNY"
struct AccountKey {
  std::string kind, owner, exchange;
};
std::optional<AccountKey> account_in(std::string_view subject) {
  constexpr std::string_view kAccount = "account/";
  if (!subject.starts_with(kAccount)) return std::nullopt;
  subject.remove_prefix(kAccount.size());
  const auto kind_end = subject.find('/'), at = subject.find('@'), end = subject.rfind('/');
  return AccountKey{std::string(subject.substr(0, kind_end)),
                    std::string(subject.substr(kind_end + 1, at - kind_end - 1)),
                    std::string(subject.substr(at + 1, end - at - 1))};
}

// What is owed grows when a deposit is taken back; money becomes less.
std::string cause_name(const AccountKey& account, proto::MoneyCause cause, const proto::PostingLine& line) {
  if (line.counter().starts_with("position/")) return "move";
  if (line.counter().starts_with("cycle/")) return "clearing";
  if (line.counter().starts_with("seizure/")) return "seizure";
  if (line.counter().starts_with("waiver/")) return "waiver";
  const bool is_debt = account.kind == "claw" || account.kind == "due";
  const bool is_taken_back = cause == proto::MONEY_CAUSE_FUNDS_IN && (line.amount_minor() < 0) != is_debt;
  return is_taken_back ? "funds_back" : enum_name(cause, proto::MoneyCause_descriptor());
}

}  // namespace

Result<json::object> account_values(const ledger::BundleVerdict& verdict, const Beside& beside) {
  const ledger::SubjectKey& subject = verdict.bundle->subject;
  const KnownNames& names = beside.details.names;
  CIRCULA_TRY(const auto statement,
              ledger::make_account_statement(statement_rows(*verdict.facts), kInPeriod, kInPeriod + 1));
  const AccountKey account = account_in(subject).value();
  const std::string currency = currency_in(subject);
  std::int64_t in_minor = 0, out_minor = 0, balance_minor = statement.opening_minor;
  json::array lines;
  for (const auto& entry : statement.entries) {
    for (const proto::PostingLine& line : entry.booked.lines()) {
      (line.amount_minor() < 0 ? out_minor : in_minor) += line.amount_minor();
      balance_minor += line.amount_minor();
      const std::string cause = cause_name(account, entry.booked.cause(), line);
      json::object values{{"what", word(beside.language, "money", cause)},
                          {"entry", std::to_string(entry.log_index)},
                          {"amount", figure(line.amount_minor(), currency)},
                          {"balance", figure(balance_minor, currency)}};
      if (const auto other = account_in(line.counter())) values["party"] = named(other->owner, names);
      if (cause == "move") {
        const std::string venue = line.counter().substr(line.counter().find('/') + 1);
        values["party"] = named(venue.substr(0, venue.find('/')), names);
      }
      if (const auto time = beside.details.times_ms.find(entry.log_index);
          time != beside.details.times_ms.end())
        values["date"] = day_text(time->second);
      lines.push_back(std::move(values));
    }
  }
  json::object values{{"owner", named(account.owner, names)},
                      {"exchange", named(account.exchange, names)},
                      {"account", word(beside.language, "accounts", account.kind)},
                      {"currency", currency},
                      {"opening", amount_text(statement.opening_minor, currency)},
                      {"in", amount_text(in_minor, currency)},
                      {"out", amount_text(out_minor, currency)},
                      {"closing", amount_text(statement.closing_minor, currency)},
                      {"open", !verdict.facts->settled},
                      {"count", std::to_string(lines.size())},
                      {"has_lines", !lines.empty()},
                      {"lines", std::move(lines)}};
  if (const auto* period = std::get_if<ledger::AskPeriod>(&verdict.bundle->question))
    values["period"] = period_values(period->from_ms, period->to_ms);
  return values;
}

}  // namespace circula::cli
