#include "cli/reports/statement_command.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/display/reported_status.h"
#include "cli/display/sheet_text.h"
#include "cli/display/subject_words.h"
#include "cli/documents/document.h"
#include "cli/proofs/proof_details.h"
#include "cli/statements/proven_statement.h"
#include "cli/statements/recomputed_income.h"
#include "cli/statements/statement_calls.h"
#include "cli/statements/statement_camt.h"
#include "cli/statements/statement_csv.h"
#include "cli/statements/statement_journal.h"
#include "cli/statements/statement_period.h"
#include "cli/statements/statement_subjects.h"
#include "client/files/local_file.h"
#include "client/proofs/proven_answer.h"
#include "client/text/amount.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/values/nearest_name.h"

namespace circula::cli {
namespace {

enum class StatementFormat : std::uint8_t { kText, kCsv, kCamt053, kHledger, kDocument };

struct FormatWord {
  std::string_view word;
  std::vector<std::string_view> endings;
  StatementFormat format;
};
const std::vector<FormatWord> kFormatWords{{"text", {".txt"}, StatementFormat::kText},
                                           {"csv", {".csv"}, StatementFormat::kCsv},
                                           {"camt053", {".xml"}, StatementFormat::kCamt053},
                                           {"hledger", {".journal", ".hledger"}, StatementFormat::kHledger},
                                           {"html", {".html"}, StatementFormat::kDocument}};

// Text under such a name would not open.
constexpr std::string_view kSpreadsheets[] = {".xlsx", ".xls", ".ods"};
constexpr std::string_view kPapers[] = {".pdf", ".docx"};

// --format, or what the ending of -o FILE says.
Result<StatementFormat> format_of(Shell& shell, const Arguments& arguments) {
  if (shell.json()) {
    if (arguments.has("format")) return error(Code::E_USAGE, "--json and --format cannot be combined");
    return StatementFormat::kText;
  }
  std::vector<std::string> words;
  for (const FormatWord& row : kFormatWords) {
    if (row.word == arguments.text("format")) return row.format;
    words.emplace_back(row.word);
  }
  if (arguments.has("format")) {
    const std::string word = arguments.text("format");
    return error(Code::E_USAGE,
                 UserMessage("--format must be text, csv, camt053, hledger or html, not \"{}\"", word)
                     .followed_by(ledger::nearest_name_hint(word, words)));
  }
  const std::string file = arguments.text("output");
  for (const FormatWord& row : kFormatWords) {
    if (std::ranges::any_of(row.endings, [&](std::string_view ending) { return file.ends_with(ending); }))
      return row.format;
  }
  const auto ends_with = [&file](std::string_view ending) { return file.ends_with(ending); };
  const std::string stem = file.substr(0, file.rfind('.'));
  if (std::ranges::any_of(kSpreadsheets, ends_with))
    return error(Code::E_USAGE,
                 UserMessage("the format of {} is not supported; for a spreadsheet, use {}.csv", file, stem));
  if (std::ranges::any_of(kPapers, ends_with))
    return error(
        Code::E_USAGE,
        UserMessage("the format of {} is not supported; for a printable document, use {}.html", file, stem));
  return StatementFormat::kText;
}

Result<void> check_format(StatementFormat format, const Arguments& arguments) {
  if (arguments.has("calls") && (format != StatementFormat::kText || arguments.has("account")))
    return error(Code::E_USAGE, "--calls applies only to --income, as text or JSON");
  if (format != StatementFormat::kCamt053) return {};
  if (!arguments.has("account"))
    return error(Code::E_USAGE, "camt.053 requires --account; for income, use csv or hledger");
  const bool has_period =
      std::ranges::any_of(std::vector<std::string>{"month", "quarter", "year", "from"},
                          [&](const std::string& option) { return arguments.has(option); });
  if (!has_period)
    return error(Code::E_USAGE, "camt.053 requires a period; add --month last, or --from and --to");
  return {};
}

// Whose keys read: those of a context of the same cluster for another organisation, so that an operator of
// all of them (`up`) need not switch.
void read_as(Shell& shell, NodeClient& client, const std::string& oid) {
  auto contexts = read_contexts(shell.base_directory());
  if (!contexts || !contexts->current) return;
  const std::string& cluster = contexts->entries[*contexts->current].cluster;
  for (const ContextEntry& entry : contexts->entries) {
    if (entry.cluster != cluster) continue;
    auto home = open_home(entry.home, {});
    if (home && home->settings.oid == oid) return client.use_keys_of(std::move(*home));
  }
}

// march.bundle.json, and for the other parts of a period that is too large for one proof march.bundle.json.2
Result<void> write_proofs(Shell& shell, NodeClient& client, const std::string& file,
                          const std::vector<ProvenStatement>& statements) {
  if (file.empty()) return {};
  std::size_t number = 0;
  for (const ProvenStatement& statement : statements) {
    for (const std::string& bundle : statement.proven.bundles) {
      const std::string path = ++number == 1 ? file : file + "." + std::to_string(number);
      CIRCULA_TRY(write_proof(client, path, bundle));
      if (!shell.json() && exists(details_path(path)))
        shell.terminal().note(
            tr("Saved the proof in {}, and its names and posting dates in {}. Keep both files together.",
               path, details_path(path)));
    }
  }
  return number > 0 ? Result<void>{}
                    : error(Code::E_NOT_FOUND, "--proof requires a trust policy; specify --policy FILE");
}

std::vector<StatementSheet> sheets_of(const std::vector<ProvenStatement>& statements) {
  std::vector<StatementSheet> sheets;
  for (const ProvenStatement& statement : statements) sheets.push_back(statement.sheet);
  return sheets;
}

struct StatementAnswer {
  std::vector<ProvenStatement> statements;        // the first currency, and the others
  std::vector<std::size_t> recomputed;            // lines of each, with --recompute
  std::vector<std::vector<MeteredIncome>> calls;  // of each, with --calls
  HoldsByCurrency holds;                          // for a journal
};

Result<void> add_income_details(NodeClient& client, const Arguments& arguments, const crypto::Policy* policy,
                                const ProvenStatement& statement, StatementAnswer& answer) {
  if (arguments.has("recompute")) {
    CIRCULA_TRY(answer.recomputed.emplace_back(), recompute_income(client, statement));
  }
  if (arguments.has("calls")) {
    CIRCULA_TRY(answer.calls.emplace_back(), metered_income(client, statement.sheet, policy));
  }
  return {};
}

Result<void> add_journal_holds(Shell& shell, NodeClient& client, const crypto::Policy* policy,
                               StatementAnswer& answer) {
  for (const ProvenStatement& statement : answer.statements) {
    if (statement.sheet.account != "avail") continue;
    auto holds = statement_holds(client, statement, policy);
    if (holds) {
      answer.holds[statement.sheet.currency] = std::move(*holds);
    } else if (holds.error().code == Code::E_NOT_PARTY) {
      shell.terminal().note(
          tr("you may not read this account's contracts, so its purchases in {} remain under \"reserved\"; "
             "export as the account's owner to book them as expenses",
             statement.sheet.currency));
    } else {
      return holds.error();
    }
  }
  return {};
}

std::string text_of(const StatementAnswer& answer, const NameOf& name_of, std::size_t width) {
  // The usual currency is not spoken of when it is another one that was used.
  const bool any =
      std::ranges::any_of(answer.statements, [](const auto& one) { return one.proven.is_there; });
  std::string text;
  for (std::size_t at = 0; at < answer.statements.size(); ++at) {
    const ProvenStatement& statement = answer.statements[at];
    if (any && !statement.proven.is_there) continue;
    text += (text.empty() ? "" : "\n") + statement_text(statement, name_of, width);
    if (!answer.recomputed.empty())
      text += answer.recomputed[at] == 0 ? tr("There are no lines to recompute.\n")
                                         : tr("Recomputed {}: no differences from the revenue agreements.\n",
                                              counted_lines(answer.recomputed[at]));
    if (!answer.calls.empty()) text += metered_income_text(answer.calls[at], name_of);
  }
  return text;
}

// The first currency at the top, as ever; the others in a list of their own.
Result<boost::json::object> json_of(const StatementAnswer& answer, const ledger::ObjectKindOf& kind_of) {
  boost::json::object first;
  boost::json::array others;
  for (std::size_t at = 0; at < answer.statements.size(); ++at) {
    CIRCULA_TRY(auto object, statement_json(answer.statements[at], kind_of));
    if (!answer.recomputed.empty()) object["recomputed"] = {{"lines", answer.recomputed[at]}};
    if (!answer.calls.empty()) object["calls"] = metered_income_json(answer.calls[at]);
    if (at == 0) {
      first = std::move(object);
    } else {
      others.push_back(std::move(object));
    }
  }
  if (!others.empty()) first["other_currencies"] = std::move(others);
  return first;
}

// What goes into the file is the statement alone; what it comes to, and whether that is proven, is said beside
// it.
void note_result(Shell& shell, const StatementAnswer& answer, const Arguments& arguments) {
  for (const ProvenStatement& statement : answer.statements) {
    const StatementSheet& sheet = statement.sheet;
    const std::int64_t minor = sheet.account.empty() ? sheet.change_minor() : sheet.closing_minor;
    std::string text = arguments.has("output") ? arguments.text("output") + ": " : "";
    const std::string period = period_text(sheet.period), lines = counted_lines(sheet.lines.size());
    const std::string amount = amount_text(minor, sheet.currency);
    text += sheet.account.empty() ? tr("{}, {}, total income {}\n", period, lines, amount)
                                  : tr("{}, {}, closing balance {}\n", period, lines, amount);
    text += proof_text(statement.proven_by());
    text.pop_back();
    shell.terminal().note(text);
  }
}

Result<int> show_answer(Shell& shell, NodeClient& client, Names& names, const Arguments& arguments,
                        StatementFormat format, const StatementAnswer& answer,
                        const ledger::ObjectKindOf& kind_of) {
  if (format == StatementFormat::kText) {
    CIRCULA_TRY(auto object,
                shell.json() ? json_of(answer, kind_of) : Result<boost::json::object>(boost::json::object{}));
    shell.answer("statement", object,
                 shell.json() ? "" : text_of(answer, names_for_people(names), shell.terminal().width()));
    return 0;
  }
  const std::vector<StatementSheet> sheets = sheets_of(answer.statements);
  const NameOf name_of = [&names](const std::string& id) { return names.recorded(id); };
  CIRCULA_TRY(const auto now, ledger_time(client));
  shell.terminal().print(format == StatementFormat::kCamt053 ? camt_text(sheets, name_of, now)
                         : format == StatementFormat::kCsv   ? csv_text(sheets, name_of, now)
                                                             : journal_text(sheets, name_of, answer.holds));
  note_result(shell, answer, arguments);
  return 0;
}

Result<int> show_document(Shell& shell, NodeClient& client, const StatementAnswer& answer,
                          const Arguments& arguments) {
  std::vector<std::string> proofs;
  for (const ProvenStatement& statement : answer.statements)
    proofs.insert(proofs.end(), statement.proven.bundles.begin(), statement.proven.bundles.end());
  CIRCULA_TRY(auto page, make_document(client, shell, std::move(proofs)));
  shell.terminal().print(page);
  if (arguments.has("output"))
    shell.terminal().note(tr("{}: printable document with embedded proof. Verify it with: {}",
                             arguments.text("output"),
                             shell.next_command({"verify", arguments.text("output")})));
  return 0;
}

}  // namespace

Result<int> statement(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(check_statement_words(arguments));
  CIRCULA_TRY(auto format, format_of(shell, arguments));
  CIRCULA_TRY(check_format(format, arguments));
  auto period = statement_period(arguments, [&shell]() -> Result<ledger::Seconds> {
    auto client = NodeClient::make(shell);
    return client ? ledger_time(*client) : Result<ledger::Seconds>(client.error());
  });
  if (!period) return period.error();
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home, NamesFrom::kLedgerToo);
  CIRCULA_TRY(auto policy, policy_if_named(shell));
  if (format == StatementFormat::kDocument && !policy)
    return error(Code::E_USAGE, "a document requires a trust policy for its proof; specify --policy FILE");
  CIRCULA_TRY(auto subjects, statement_subject(names, arguments, home.settings.oid));
  if (subjects.owner != home.settings.oid) read_as(shell, client, subjects.owner);
  if (!arguments.has("currency")) {
    CIRCULA_TRY(add_other_currencies(client, subjects));
  }
  const ledger::ObjectKindOf kind_of = kind_of_sold(client);
  StatementAnswer answer;
  for (const ledger::SubjectKey& subject : subjects.keys) {
    CIRCULA_TRY(auto made, proven_statement(client, subject, *period, policy ? &*policy : nullptr, kind_of));
    if (!answer.statements.empty() && !made.proven.is_there) continue;  // another currency, never used
    CIRCULA_TRY(add_income_details(client, arguments, policy ? &*policy : nullptr, made, answer));
    answer.statements.push_back(std::move(made));
  }
  if (format == StatementFormat::kHledger) {
    CIRCULA_TRY(add_journal_holds(shell, client, policy ? &*policy : nullptr, answer));
  }
  CIRCULA_TRY(write_proofs(shell, client, arguments.text("proof"), answer.statements));
  if (arguments.has("account") && !shell.json()) {
    std::string frozen = reported_freezes(names, subjects.owner, shell.terminal().width());
    if (!frozen.empty()) frozen.pop_back();
    if (!frozen.empty()) shell.terminal().note(frozen);
  }
  if (format == StatementFormat::kDocument) return show_document(shell, client, answer, arguments);
  return show_answer(shell, client, names, arguments, format, answer, kind_of);
}

}  // namespace circula::cli
