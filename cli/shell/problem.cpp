#include "cli/shell/problem.h"

#include <boost/json.hpp>
#include <sstream>

#include "cli/shell/remedy.h"
#include "client/home/external_key.h"
#include "client/proofs/current_checkpoint.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "node/messages/message_json.h"

namespace circula::cli {
namespace {

constexpr std::string_view kAnswer = "answer";    // the field of what a person declined
constexpr std::string_view kContext = "context";  // and of a name of a home, which the sentence has already

bool is_declined(const ledger::Error& error) {
  return error.code == ledger::Code::E_DRAFT && error.field == kAnswer;
}

// The outcome table describes these codes as faults of a node.
bool is_from_database(const ledger::Error& error) {
  return (error.code == ledger::Code::E_CONNECT || error.code == ledger::Code::E_CONFIG) &&
         error.field == "database";
}

UserMessage remedy(const ledger::OutcomeRow& row, const ledger::Error& error, std::string_view command) {
  if (is_declined(error)) return "Run the command again to confirm.";
  if (is_from_database(error))
    return "Check --to, the database server, and the user's password and privileges.";
  if (row.code == ledger::Code::E_NOT_FOUND && error.field == kContext)
    return "List the contexts with `circula context list`.";
  if (row.code == ledger::Code::E_KEY_FILE && error.field == kExternalSignerField)
    return "Check the signer, its device and the PIN, then run the command again.";
  if (row.code == ledger::Code::E_TRUST && error.field == "policy")
    return "Correct the file, or get a new copy from its source.";
  if (row.code == ledger::Code::E_TRUST && error.field == kHistoryField)
    return "Ask the node operators why. To accept a restart from a backup, run `circula policy renew "
           "--recovery "
           "FILE` with their recovery file. Otherwise the voters have signed two histories: keep your "
           "proofs.";
  if (row.code == ledger::Code::E_UNAVAILABLE && error.field == kNotCurrentField)
    return "Retry later, or add other nodes with --url. To read the node's old state, use --allow-stale.";
  if (row.code == ledger::Code::E_HAZARD)
    return UserMessage("If you intend this result, add --accept-hazard {}.", error.field);
  if (row.code == ledger::Code::E_TRUST)
    return UserMessage("If the voters have changed, run `circula policy renew`. {}", row.remedy);
  if (row.code != ledger::Code::E_USAGE || command.empty()) return fitting_remedy(error, command);
  return UserMessage("See `circula {} --help`.", command);
}

// A sentence may repeat what somebody wrote.
std::string problem_row(std::string_view sentence, const Terminal& terminal) {
  constexpr std::size_t kMargin = 2;
  const std::string row = terminal.is_watched()
                              ? advice_rows(sentence, {kMargin, 2 * kMargin, terminal.width()})
                              : shown_sentence(sentence);
  return std::string(kMargin, ' ') + row + "\n";
}

std::string detail_rows(const ledger::Error& error, const Terminal& terminal) {
  const bool is_implied = error.field == kContext || error.field == kExternalSignerField ||
                          error.field == kHistoryField || error.field == kNotCurrentField ||
                          error.code == ledger::Code::E_HAZARD;
  const std::string field = is_implied ? "" : field_suffix(error.field);
  std::istringstream lines(translated(error.detail) + field);
  std::string text;
  for (std::string line; std::getline(lines, line);) text += problem_row(line, terminal);
  return text;
}

}  // namespace

int exit_code(ledger::Code code) {
  constexpr int kLocalEnvironment = 9;
  const int listed = ledger::outcome_row(code).exit_code;
  return listed > kLocalEnvironment ? kLocalEnvironment : listed;
}

std::string outcome_title(const ledger::OutcomeRow& row, Language language) {
  return std::string(language == Language::kChinese ? row.chinese : row.english);
}

ledger::Error declined(const UserMessage& what) {
  return ledger::error(ledger::Code::E_DRAFT, UserMessage("cancelled: {}", what), std::string(kAnswer));
}

std::string problem_text(const ledger::Error& error, std::string_view command, const Terminal& terminal) {
  if (is_declined(error)) return translated(error.detail) + "\n";
  const ledger::OutcomeRow& row = ledger::outcome_row(error.code);
  std::string text = terminal.coloured_err(tr("error[{}]", row.name), Colour::kRed) + ": ";
  if (is_from_database(error))
    return text + tr("Cannot use the database\n") + problem_row(translated(error.detail), terminal) +
           problem_row(translated(remedy(row, error, command)), terminal);
  // `submit KIND` has no draft file, which the code's title and explanation describe.
  if (error.code == ledger::Code::E_DRAFT && error.field == "signatures" && command.starts_with("submit "))
    return text + tr("More signatures required\n") + problem_row(translated(error.detail), terminal);
  text += outcome_title(row, output_language()) + "\n";
  if (!error.detail.empty()) {
    text += detail_rows(error, terminal);
  } else if (!error.field.empty()) {
    text += tr("  Field: {}\n", error.field);
  }
  if (const UserMessage advice = remedy(row, error, command); !advice.empty())
    text += problem_row(translated(advice), terminal);
  text += tr("  Details: {}\n", terminal.command({"explain", std::string(row.name)}));
  return text;
}

boost::json::object problem_json(const ledger::Error& error, std::string_view command, Language language) {
  const ledger::OutcomeRow& row = ledger::outcome_row(error.code);
  boost::json::object out;
  out["type"] = "/errors/" + std::string(row.name);
  out["title"] = outcome_title(row, language);
  out["status"] = row.http_status;
  node::put_detail(out, error.detail);
  const UserMessage advice = remedy(row, error, command);
  out["remedy"] = advice.empty() ? fix_in_detail(error.detail.text()) : advice.text();
  out["code"] = std::string(row.name);
  out["retryable"] = row.retryable;
  boost::json::array fields;
  if (!error.field.empty()) fields.emplace_back(error.field);
  out["fields"] = std::move(fields);
  out["exit"] = exit_code(error.code);
  return out;
}

}  // namespace circula::cli
