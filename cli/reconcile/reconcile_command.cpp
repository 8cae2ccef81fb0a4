// circula reconcile: compares a bank statement, or a list of members' balances, with the ledger.
#include <algorithm>
#include <set>

#include "cli/reconcile/reader_options.h"
#include "cli/reconcile/report.h"
#include "cli/statements/proven_rows.h"
#include "cli/statements/statement_period.h"
#include "client/files/local_file.h"
#include "client/proofs/proven_answer.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "readers/statements/statement_file.h"
#include "readers/tables/refusal.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli {
namespace bank {
namespace {

Result<std::optional<DayRange>> requested_period(const Arguments& arguments, NodeClient& client) {
  const auto period = statement_period(arguments, [&client] { return ledger_time(client); });
  if (!period) return period.error();
  if (!*period) return std::optional<DayRange>();
  const DayRange days{ledger::day_of((*period)->from), ledger::day_of((*period)->to - 1)};
  if ((*period)->from != std::max<ledger::Seconds>(ledger::start_of_day(days.first), 0) ||
      (*period)->to != ledger::start_of_day(days.last + 1))
    return error(Code::E_USAGE, "statements are compared by whole days; give --from and --to without a time");
  return std::optional(days);
}

Result<ComparedPeriod> choose_period(const Statement& statement, const std::optional<DayRange>& requested) {
  if (requested) return ComparedPeriod{*requested, "option"};
  if (statement.period) return ComparedPeriod{*statement.period, "statement"};
  std::optional<DayRange> days;
  for (const Line& line : statement.lines) widen(days, line.day);
  if (days) return ComparedPeriod{*days, "lines"};
  return error(Code::E_FORMAT,
               "the file has no booked lines and states no period; give the period with --month");
}

// A statement is no evidence for days that it does not cover.
Result<void> check_covers(const Books& books, const Statement& statement, const DayRange& period) {
  CIRCULA_TRY(const auto now, ledger_time(books.client));
  if (const auto& stated = statement.period) {
    if (stated->contains(period.first) && std::min(period.last, ledger::day_of(now)) <= stated->last)
      return {};
    return error(
        Code::E_USAGE,
        UserMessage(
            "the statement covers only {} to {}; choose a period within these dates, or omit the option",
            ledger::format_date(stated->first), ledger::format_date(stated->last)));
  }
  if (statement.lines.empty() ||
      std::ranges::any_of(statement.lines, [&](const Line& line) { return period.contains(line.day); }))
    return {};
  return error(Code::E_USAGE, UserMessage("no line of the file is in the requested period (its first line is "
                                          "dated {}); check the file and the period",
                                          ledger::format_date(statement.lines.front().day)));
}

Result<int> reconcile_statement(const Books& books, const Statement& statement,
                                const std::optional<DayRange>& requested) {
  CIRCULA_TRY(const auto period, choose_period(statement, requested));
  CIRCULA_TRY(check_covers(books, statement, period.days));
  CIRCULA_TRY(const auto ledger, read_account(books, period.days));
  Report report(books);
  report.add_comparison(statement, compare(statement, ledger.account, period.days), period);
  report.add_skipped(statement);
  return report.finish(ledger.proof);
}

Result<int> reconcile_members(const Books& books, const Statement& statement,
                              const std::optional<DayRange>& requested) {
  CIRCULA_TRY(auto balances, read_member_balances(books, requested));
  Report report(books);
  report.add_text(requested ? tr("  Available balances at the end of {}\n",
                                 date_text(ledger::format_date(requested->last)))
                            : tr("  Current available balances\n"));
  std::set<std::string> listed;
  for (const MemberBalance& one : statement.members) {
    const UserMessage row = UserMessage("row {}", one.row);
    const auto exported = tables::captures("exported_member", one.member);
    const auto oid = books.names.organisation(exported.empty() ? one.member : exported[0] + exported[1]);
    if (!oid) return error(oid.error().code, UserMessage("{}: {}", row, oid.error().detail));
    if (!listed.insert(*oid).second)
      return error(Code::E_FORMAT, UserMessage("{}: {} is listed twice; merge the rows, or use --skip-row {}",
                                               row, tables::excerpt(one.member), one.row));
    report.add_member(one.row, *oid, one.balance_minor, balances[*oid]);
  }
  for (const auto& [oid, balance] : balances) {
    if (!listed.contains(oid)) report.add_member(0, oid, 0, balance);
  }
  report.add_skipped(statement);
  return report.finish(std::nullopt);
}

// Replaces an earlier profile, but no other file: the statement's name is an easy mistake here.
Result<void> save_profile(const std::string& path, const ReadOptions& options) {
  if (exists(path)) {
    if (const auto old = read_json(path); !old || !parse_profile(*old))
      return error(
          Code::E_FILE,
          UserMessage("{} exists and is not a profile; choose another name for --save-profile", path));
  }
  return write_text(path, pretty(profile_json(options)));
}

Result<int> reconcile_file(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto options, read_statement_options(arguments));
  const std::string path = arguments.text("FILE");
  CIRCULA_TRY(const auto bytes, read_text(path, tables::limit("file_bytes")));
  const auto statement = read_statement(bytes, options);
  if (!statement) return error(statement.error().code, UserMessage("{}: {}", path, statement.error().detail));
  if (arguments.has("save-profile")) {
    CIRCULA_TRY(save_profile(arguments.text("save-profile"), options));
  }

  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home, NamesFrom::kLedgerToo);
  CIRCULA_TRY(const auto exchange, names.oid(arguments.text("exchange", home.settings.oid)));
  if (auto bank = names.fields("bank/" + exchange + "/" + options.currency); !bank) {
    if (bank.error().code != Code::E_NOT_FOUND) return bank.error();
    return error(
        Code::E_USAGE,
        UserMessage("{} is not an exchange with a settlement bank for {}; choose one with --exchange",
                    names.described(exchange), options.currency));
  }
  CIRCULA_TRY(const auto requested, requested_period(arguments, client));
  if (arguments.has("member") && !statement->is_ledger_export)
    return error(Code::E_USAGE,
                 "--member requires a file exported by `circula statement --account`; omit it");
  CIRCULA_TRY(const auto member,
              arguments.has("member") ? names.oid(arguments.text("member")) : std::string());
  const Books books{shell, client, names, exchange, options.currency, member};
  return statement->members.empty() ? reconcile_statement(books, *statement, requested)
                                    : reconcile_members(books, *statement, requested);
}

constexpr Option kReconcileOptions[] = {
    {"FILE", "", "Read this bank statement (CSV, .xlsx, .xls, camt.052/053/054) or list of members' balances",
     Take::kValue, true},
    {"--exchange", "ORG", "Compare with this exchange's accounts (default: your own)"},
    {"--member", "ORG", "Compare a Circula export with this member's account instead of the bank account"},
    {"--currency", "CCY", "Compare this currency (default: CNY)"},
    {"--month", "MONTH", "Compare this month: 2026-05, last or this (default: the file's period)"},
    {"--from", "DATE", "Compare from this day"},
    {"--through,--to", "DATE", "Compare up to and including this day"},
    {"--account", "NUMBER", "Select one of several bank accounts in the file"},
    {"--sheet", "NAME", "Select one of several worksheets"},
    {"--column", "NAME=HEADING",
     "Assign a heading or #NUMBER to date, amount, credit, debit, direction, reference, balance, currency, "
     "status, reversal, account or member; NAME= ignores it",
     Take::kList},
    {"--meaning", "TEXT=MEANING",
     "Read a cell's text as credit, debit, booked, unbooked or a currency code, or ignore its rows",
     Take::kList},
    {"--date-order", "ORDER", "Read ambiguous dates as dmy, mdy or ymd"},
    {"--decimal-mark", "MARK", "Read . or , as the decimal mark"},
    {"--debit-sign", "SIGN", "Specify whether ordinary debits are positive or negative in the file"},
    {"--skip-row", "N", "Ignore this row, or camt entry", Take::kList},
    {"--hidden-rows", "CHOICE", "Choose whether to skip or read a workbook's hidden rows"},
    {"--encoding", "NAME", "Read a text file as utf-8, utf-16, gb18030, big5 or windows-1252"},
    {"--profile", "FILE", "Load reading options from a profile"},
    {"--save-profile", "FILE", "Save the reading options for the next statement"},
};
const Command kReconcileCommands[] = {
    {"reconcile", "Compare a bank statement with the ledger", kReconcileOptions, &reconcile_file,
     "may.csv --month 2026-05 --exchange @exchange-a",
     "Exits with 0 if amounts and balances match, 8 if they differ, and 4 if the file cannot be read."},
};

}  // namespace
}  // namespace bank

std::span<const Command> reconcile_commands() { return bank::kReconcileCommands; }

}  // namespace circula::cli
