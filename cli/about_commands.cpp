// version, explain, completion: what the program knows about itself.
#include <fmt/core.h>
#include <boost/json.hpp>

#include "cli/shell/command.h"
#include "cli/shell/manual.h"
#include "cli/shell/optimisation.h"
#include "cli/shell/shell.h"
#include "client/files/local_file.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "ledger/families.h"
#include "ledger/format/genesis.h"
#include "ledger/format/outcome_json.h"
#include "ledger/values/nearest_name.h"

namespace circula::cli {
namespace {

using ledger::OutcomeRow;

std::string stage_text(ledger::Stage stage) {
  switch (stage) {
    case ledger::Stage::kExecution:
      return tr("Execution. If the record was ordered, the ledger logs this outcome.");
    case ledger::Stage::kAdmission:
      return tr("Admission by a node. The ledger logs nothing.");
    case ledger::Stage::kNode:
      return tr("The node. The ledger does not log this code.");
    case ledger::Stage::kClient:
      return tr("The client. The ledger does not log this code.");
  }
  return {};
}

std::string row_text(const OutcomeRow& row) {
  std::string text = fmt::format("{} ({}): {}\n", row.name, static_cast<unsigned>(row.code),
                                 outcome_title(row, output_language()));
  const auto add = [&](const std::string& label, const std::string& value) {
    constexpr std::size_t kValueColumn = 10;
    text += align_left("  " + label, kValueColumn) + wrapped(value, kValueColumn, Streams::kColumns) + "\n";
  };
  add(tr("Cause"), translated(row.cause));
  add(tr("Fix"), translated(row.remedy));
  add(tr("Source"), row.reserved() ? tr("Reserved. This version never returns it.") : stage_text(row.stage));
  if (row.code != Code::E_OK)
    add(tr("Retry"), row.retryable ? tr("The same request may succeed later.")
                                   : tr("Repeating the same request will not help."));
  add(tr("Status"), tr("HTTP {}, exit code {}", row.http_status, row.exit_code));
  return text;
}

Result<int> explain(Shell& shell, const Arguments& arguments) {
  if (arguments.has("all")) {
    boost::json::array rows;
    std::string text;
    for (const OutcomeRow& row : ledger::outcome_table()) {
      rows.push_back(ledger::outcome_json(row));
      text += row_text(row) + "\n";
    }
    shell.answer("errors", {{"errors", std::move(rows)}}, text);
    return 0;
  }
  std::string wanted = arguments.text("CODE");
  if (wanted.empty())
    return error(Code::E_USAGE, "specify an error code, for example `circula explain E_NO_RIGHT`");
  for (char& letter : wanted)
    letter = letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 32) : letter;
  std::vector<std::string> names;
  for (const OutcomeRow& row : ledger::outcome_table()) {
    const std::string name(row.name);
    if (wanted == name || "E_" + wanted == name ||
        wanted == std::to_string(static_cast<unsigned>(row.code))) {
      shell.answer("error", ledger::outcome_json(row), row_text(row));
      return 0;
    }
    names.push_back(name);
  }
  return error(
      Code::E_NOT_FOUND,
      UserMessage("unknown error code \"{}\"", wanted).followed_by(ledger::nearest_name_hint(wanted, names)));
}

Result<int> version(Shell& shell, const Arguments& arguments) {
  boost::json::array types;
  std::string listed;
  for (const ledger::Family* family : ledger::rule_book().newest().families()) {
    for (const ledger::RecordType& type : family->records) {
      types.push_back(boost::json::object{
          {"type", type.number}, {"version", type.version}, {"name", std::string(type.name)}});
      listed += tr("  {} {} version {}\n", type.number, type.name, type.version);
    }
  }
  const std::string line = fmt::format("circula {}, format {}, rules {}\n", CIRCULA_VERSION,
                                       ledger::kFormatVersion, ledger::kNewestRules);
  shell.answer("version",
               {{"version", CIRCULA_VERSION},
                {"format", ledger::kFormatVersion},
                {"rules", ledger::kNewestRules},
                {"optimised", is_optimised()},
                {"records", std::move(types)}},
               arguments.has("short") ? line : line + tr("Record types\n") + listed);
  if (!is_optimised() && !arguments.has("short")) shell.terminal().note(unoptimised_notice());
  return 0;
}

Result<int> completion(Shell& shell, const Arguments& arguments) {
  const std::string name = arguments.text("SHELL", "bash");
  const std::pair<std::string_view, std::string (*)()> shells[] = {
      {"bash", &bash_completion}, {"zsh", &zsh_completion}, {"fish", &fish_completion}};
  for (const auto& [known, script] : shells) {
    if (known != name) continue;
    const std::string text = script();
    shell.answer("completion", {{name, text}}, text);
    return 0;
  }
  return error(Code::E_USAGE, UserMessage("SHELL must be bash, zsh or fish, not \"{}\"", name));
}

Result<int> manual(Shell& shell, const Arguments& arguments) {
  const auto pages = manual_pages();
  if (const std::string directory = arguments.text("all"); !directory.empty()) {
    boost::json::array files;
    for (const auto& [name, text] : pages) {
      if (auto written = write_text(directory + "/" + name, text); !written) return written.error();
      files.emplace_back(directory + "/" + name);
    }
    const std::size_t count = files.size();
    shell.answer("manual", {{"files", std::move(files)}}, tr("Wrote {} man pages to {}\n", count, directory));
    return 0;
  }
  const std::string word = arguments.text("COMMAND");
  const auto page = pages.find(word.empty() ? "circula.1" : "circula-" + word + ".1");
  if (page == pages.end())
    return error(Code::E_NOT_FOUND, UserMessage("unknown command \"{}\"; see `circula help all`", word));
  shell.answer("manual", {{page->first, page->second}}, page->second);
  return 0;
}

constexpr Option kExplainOptions[] = {
    {"CODE", "", "Name or number of the code: E_NO_RIGHT, no_right or 1101"},
    {"--all", "", "Explain every code", Take::kFlag},
};

constexpr Option kCompletionOptions[] = {{"SHELL", "", "Name of the shell: bash (default), zsh or fish"}};
constexpr Option kVersionOptions[] = {{"--short", "", "Print one line, as --version does", Take::kFlag}};
constexpr Option kManualOptions[] = {
    {"COMMAND", "", "First word of a command (default: the main page)"},
    {"--all", "DIR", "Write all pages to DIR"},
};

const Command kAboutCommands[] = {
    {"explain", "Explain an error code and its fix", kExplainOptions, &explain, "E_NO_RIGHT"},
    {"completion", "Print a shell completion script", kCompletionOptions, &completion,
     "fish > ~/.config/fish/completions/circula.fish",
     "To enable completion in bash, run: eval \"$(circula completion)\""},
    {"manual", "Print a man page, for `man -l -`", kManualOptions, &manual, "submit > circula-submit.1"},
    {"version", "Show the version and the supported record types", kVersionOptions, &version, "--json"},
};

}  // namespace

std::span<const Command> about_commands() { return kAboutCommands; }

}  // namespace circula::cli
