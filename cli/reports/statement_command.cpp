#include "cli/reports/statement_command.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/display/reported_status.h"
#include "cli/display/sheet_text.h"
#include "cli/documents/document.h"
#include "cli/proofs/proof_details.h"
#include "cli/statements/proven_statement.h"
#include "cli/statements/purchase_statement.h"
#include "cli/statements/recomputed_income.h"
#include "cli/statements/statement_calls.h"
#include "cli/statements/statement_camt.h"
#include "cli/statements/statement_csv.h"
#include "cli/statements/statement_journal.h"
#include "cli/statements/statement_names.h"
#include "cli/statements/statement_period.h"
#include "cli/statements/statement_subjects.h"
#include "cli/statements/unsettled_sales.h"
#include "client/files/local_file.h"
#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "client/proofs/proven_answer.h"
#include "client/text/amount.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/proof/proof_json.h"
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
  if (arguments.has("purchases") && format != StatementFormat::kText && format != StatementFormat::kCsv)
    return error(Code::E_USAGE, "--purchases writes text, JSON or csv; for other formats, use --account");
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

struct StatementAnswer {
  std::vector<ProvenStatement> statements;        // the first currency, and the others that were ever used
  std::vector<Recomputed> recomputed;             // of each, with --recompute
  std::vector<std::vector<MeteredIncome>> calls;  // of each, with --calls
  HoldsByCurrency holds;                          // for a journal
  UnsettledSales unsettled;
  bool lists_currencies = false;  // which only the node's word supports

  // People and proof files omit the usual currency if only others were used.
  [[nodiscard]] bool is_shown(const ProvenStatement& statement) const {
    return statement.proven.is_there || statements.size() == 1;
  }
  [[nodiscard]] std::vector<std::string> proofs() const {
    std::vector<std::string> bundles;
    for (const ProvenStatement& statement : statements) {
      if (is_shown(statement)) bundles.push_back(statement.proven.proof->bundle);
    }
    return bundles;
  }
};

// A file that `circula verify` would refuse is not written.
Result<void> check_file_size(const std::string& text, std::size_t bytes_max) {
  if (text.size() <= bytes_max) return {};
  return error(Code::E_LIMIT, UserMessage("the statement's file would exceed {} MiB; choose a shorter period",
                                          bytes_max >> 20U));
}

// march.bundle.json, and for a second currency march.bundle.json.2
Result<void> write_proofs(Shell& shell, NodeClient& client, const std::string& file,
                          const StatementAnswer& answer) {
  std::size_t number = 0;
  for (const std::string& bundle : answer.proofs()) {
    const std::string path = ++number == 1 ? file : file + "." + std::to_string(number);
    CIRCULA_TRY(check_file_size(bundle, ledger::kBundleFileBytesMax));
    CIRCULA_TRY(write_proof(client, path, bundle, Details::kAll));
    if (exists(details_path(path)))
      shell.terminal().note(
          tr("Saved the proof in {}, and its names and posting dates in {}. Keep both files together.", path,
             details_path(path)));
  }
  return {};
}

Result<void> add_income_details(Shell& shell, NodeClient& client, const Arguments& arguments,
                                const crypto::Policy* policy, const ProvenStatement& statement,
                                StatementAnswer& answer) {
  if (arguments.has("recompute")) {
    constexpr std::size_t kLinesPerNote = 1'000;
    std::size_t noted = 0;
    const auto progress = [&](std::size_t lines) {
      if (lines < noted + kLinesPerNote) return;
      noted = lines;
      shell.terminal().note(tr("Recomputing: {} of {} lines", lines, statement.sheet.lines.size()));
    };
    CIRCULA_TRY(answer.recomputed.emplace_back(), recompute_income(client, statement, *policy, progress));
  }
  if (arguments.has("calls")) {
    CIRCULA_TRY(answer.calls.emplace_back(), metered_income(client, statement, policy));
  }
  return {};
}

// An owner may read its contracts, so a node that refuses it is at fault.
Result<void> add_journal_holds(Shell& shell, NodeClient& client, const crypto::Policy* policy, bool is_owner,
                               StatementAnswer& answer) {
  for (const ProvenStatement& statement : answer.statements) {
    if (statement.sheet.account != "avail") continue;
    auto holds = statement_holds(client, statement, policy);
    if (holds) {
      answer.holds[statement.sheet.currency] = std::move(*holds);
    } else if (holds.error().code == Code::E_NOT_PARTY && !is_owner) {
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

std::string recomputed_text(const StatementAnswer& answer, std::size_t at) {
  if (answer.recomputed.empty()) return {};
  const Recomputed& done = answer.recomputed[at];
  if (done.lines == 0) return tr("There are no lines to recompute.\n");
  std::string text =
      tr("Recomputed {}: no differences from the revenue agreements.\n", counted_lines(done.lines));
  if (done.partial_sales > 0)
    text += tr("Sales with confidential parts, which the node withheld and are unverified: {}\n",
               done.partial_sales);
  return text;
}

std::string currencies_text(const StatementAnswer& answer) {
  if (!answer.lists_currencies || !answer.statements.front().proven.proof) return {};
  return tr("The node reports no other currency (unverified).\n");
}

std::string text_of(const StatementAnswer& answer, const NameOf& name_of, std::size_t width) {
  std::string text;
  for (std::size_t at = 0; at < answer.statements.size(); ++at) {
    const ProvenStatement& statement = answer.statements[at];
    if (!answer.is_shown(statement)) continue;
    text +=
        (text.empty() ? "" : "\n") + statement_text(statement, name_of, width) + recomputed_text(answer, at);
    if (!answer.calls.empty()) text += metered_income_text(answer.calls[at], name_of);
  }
  return text + currencies_text(answer) + answer.unsettled.text;
}

// The first currency at the top, as ever; the others in a list of their own.
Result<boost::json::object> json_of(const StatementAnswer& answer, const StatementNames& names) {
  const ledger::ObjectKindOf kind_of = [&names](const ledger::ObjectId& id) { return names.kind_of(id); };
  boost::json::object first;
  boost::json::array others, unverified;
  for (std::size_t at = 0; at < answer.statements.size(); ++at) {
    CIRCULA_TRY(auto object, statement_json(answer.statements[at], kind_of));
    if (!answer.recomputed.empty())
      object["recomputed"] = {{"lines", answer.recomputed[at].lines},
                              {"partial_sales", answer.recomputed[at].partial_sales}};
    if (!answer.calls.empty()) object["calls"] = metered_income_json(answer.calls[at]);
    if (at == 0) {
      first = std::move(object);
    } else {
      others.push_back(std::move(object));
    }
  }
  if (!answer.statements.front().proven.proof) {
    for (const auto& field : first) unverified.emplace_back(field.key());
  } else if (!answer.recomputed.empty()) {
    unverified.emplace_back("recomputed.partial_sales");
  }
  if (answer.lists_currencies) unverified.emplace_back("other_currencies");
  if (!others.empty()) first["other_currencies"] = std::move(others);
  if (!answer.unsettled.json.empty()) first["unsettled"] = answer.unsettled.json;
  if (!answer.unsettled.json.empty() || !answer.unsettled.text.empty()) unverified.emplace_back("unsettled");
  first["unverified"] = std::move(unverified);
  return first;
}

// What goes into the file is the statement alone; what it comes to, and whether that is proven, is said beside
// it.
void note_result(Shell& shell, const StatementAnswer& answer, const Arguments& arguments) {
  std::string text;
  for (std::size_t at = 0; at < answer.statements.size(); ++at) {
    const ProvenStatement& statement = answer.statements[at];
    if (!answer.is_shown(statement)) continue;
    const StatementSheet& sheet = statement.sheet;
    const std::int64_t minor = sheet.account.empty() ? sheet.change_minor() : sheet.closing_minor;
    text += statement.heading() + (arguments.has("output") ? arguments.text("output") + ": " : "");
    const std::string period = period_text(sheet.period), lines = counted_lines(sheet.lines.size());
    const std::string amount = amount_text(minor, sheet.currency);
    text += sheet.account.empty() ? tr("{}, {}, total income {}\n", period, lines, amount)
                                  : tr("{}, {}, closing balance {}\n", period, lines, amount);
    text += statement.footing() + recomputed_text(answer, at);
  }
  text += currencies_text(answer) + answer.unsettled.text;
  text.pop_back();
  shell.terminal().note(text);
}

Result<int> show_text(Shell& shell, const StatementNames& names, const StatementAnswer& answer) {
  CIRCULA_TRY(auto object,
              shell.json() ? json_of(answer, names) : Result<boost::json::object>(boost::json::object{}));
  const NameOf name_of = [&names](const std::string& id) { return names.described(id); };
  shell.answer("statement", object, shell.json() ? "" : text_of(answer, name_of, shell.terminal().width()));
  return 0;
}

Result<int> show_export(Shell& shell, NodeClient& client, const StatementNames& names,
                        const Arguments& arguments, StatementFormat format, const StatementAnswer& answer) {
  std::vector<StatementSheet> sheets;
  for (const ProvenStatement& statement : answer.statements) sheets.push_back(statement.sheet);
  const NameOf name_of = [&names](const std::string& id) { return names.recorded(id); };
  // The first proof is the oldest, so a period that has ended by its time is complete in every currency.
  const auto& proof = answer.statements.front().proven.proof;
  CIRCULA_TRY(const auto now,
              proof ? Result<ledger::Seconds>(static_cast<ledger::Seconds>(proof->as_of_ms / 1000))
                    : ledger_time(client));
  shell.terminal().print(format == StatementFormat::kCamt053 ? camt_text(sheets, name_of, now)
                         : format == StatementFormat::kCsv
                             ? csv_text(sheets, name_of, now)
                             : journal_text(sheets, name_of, answer.holds, now));
  note_result(shell, answer, arguments);
  return 0;
}

Result<int> show_document(Shell& shell, NodeClient& client, const StatementAnswer& answer,
                          const Arguments& arguments) {
  CIRCULA_TRY(auto page, make_document(client, shell, answer.proofs()));
  CIRCULA_TRY(check_file_size(page, kDocumentBytesMax));
  shell.terminal().print(page);
  note_result(shell, answer, arguments);
  if (arguments.has("output"))
    shell.terminal().note(tr("{}: printable document with embedded proof. Verify it with: {}",
                             arguments.text("output"),
                             shell.next_command({"verify", arguments.text("output")})));
  return 0;
}

Result<void> check_without_policy(StatementFormat format, const Arguments& arguments) {
  if (format == StatementFormat::kDocument)
    return error(Code::E_USAGE, "a document requires a trust policy for its proof; specify --policy FILE");
  if (arguments.has("proof"))
    return error(Code::E_NOT_FOUND, "--proof requires a trust policy; specify --policy FILE");
  if (arguments.has("recompute"))
    return error(Code::E_USAGE, "--recompute requires a trust policy; specify --policy FILE");
  return {};
}

}  // namespace

// A share that has ended leaves no line, so the statement alone would not show it.
void note_share_changes(Shell& shell, NodeClient& client, const std::string& oid,
                        const std::optional<ledger::Period>& period) {
  const ledger::Period whole = period.value_or(ledger::Period{0, ledger::kTimeMax});
  const auto agreements = client.get_all("/v1/tasks?kind=agreement&for=" + oid + "&changed_since=" +
                                             percent_encoded(ledger::format_time(whole.from)),
                                         "subjects");
  if (!agreements) return shell.terminal().note(tr("The node did not say whether any share has changed."));
  for (const api::TaskSubject agreement : *agreements) {
    for (const auto& task : agreement.tasks()) {
      const std::string from = task.scope().from();
      if (task.action() == "review_shares" && (!period || from < ledger::format_time(whole.to)))
        shell.terminal().note(
            tr("The node reports that the agreement {} changes or ends the payee's share from {}, without "
               "its signature (unverified).",
               agreement.id(), date_text(from)));
    }
  }
}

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
  CIRCULA_TRY(const auto named_policy, policy_if_named(shell));
  const crypto::Policy* policy = named_policy ? &*named_policy : nullptr;
  if (policy == nullptr) {
    CIRCULA_TRY(check_without_policy(format, arguments));
  }
  CIRCULA_TRY(auto subjects, statement_subject(names, arguments, home.settings.oid));
  if (subjects.owner != home.settings.oid) read_as(shell, client, subjects.owner);
  if (arguments.has("purchases")) {
    CIRCULA_TRY(const auto account, proven_statement(client, subjects.keys.front(), *period, policy));
    return show_purchases(shell, client, account, format == StatementFormat::kCsv);
  }
  StatementAnswer answer;
  answer.lists_currencies = !arguments.has("currency");
  if (answer.lists_currencies) {
    CIRCULA_TRY(add_other_currencies(client, subjects));
  }
  StatementNames statement_names(names, policy);
  for (const ledger::SubjectKey& subject : subjects.keys) {
    CIRCULA_TRY(auto made, proven_statement(client, subject, *period, policy));
    if (!answer.statements.empty() && !made.proven.is_there) continue;  // another currency, never used
    // A document fetches its own names, and JSON has none.
    if (format != StatementFormat::kDocument) {
      CIRCULA_TRY(statement_names.add_products(made));
      CIRCULA_TRY(shell.json() ? Result<void>() : statement_names.add_organisations(made));
    }
    CIRCULA_TRY(add_income_details(shell, client, arguments, policy, made, answer));
    answer.statements.push_back(std::move(made));
  }
  if (format == StatementFormat::kHledger) {
    CIRCULA_TRY(add_journal_holds(shell, client, policy, subjects.owner == home.settings.oid, answer));
  }
  if (arguments.has("proof")) {
    CIRCULA_TRY(write_proofs(shell, client, arguments.text("proof"), answer));
  }
  if (arguments.has("account") && !shell.json()) {
    std::string frozen = reported_freezes(names, subjects.owner, shell.terminal().width());
    if (!frozen.empty()) frozen.pop_back();
    if (!frozen.empty()) shell.terminal().note(frozen);
  }
  if (!arguments.has("account") && !shell.json()) note_share_changes(shell, client, subjects.owner, *period);
  if (!arguments.has("account")) {
    CIRCULA_TRY(answer.unsettled, unsettled_sales(names, subjects.owner, policy));
  }
  if (format == StatementFormat::kDocument) return show_document(shell, client, answer, arguments);
  if (format == StatementFormat::kText) return show_text(shell, statement_names, answer);
  return show_export(shell, client, statement_names, arguments, format, answer);
}

}  // namespace circula::cli
