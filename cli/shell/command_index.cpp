#include "cli/shell/command_index.h"

#include <algorithm>
#include <utility>

#include "cli/shell/command_line.h"
#include "client/text/language.h"

namespace circula::cli {
namespace {

// A group that is not listed takes the summary of its first command.
constexpr std::pair<std::string_view, std::string_view> kGroupSummaries[] = {
    {"submit", "Sign and submit a record, or submit a signed draft"},
    {"draft", "Prepare a record that several parties must sign"},
    {"import", "Import a spreadsheet or catalogue"},
    {"approval", "Request, give or decline signatures on a draft"},
    {"connector", "Deliver files and authorise API calls, as a seller"},
    {"portal", "Serve applications, documents, messages and notices to members"},
    {"digest", "Compute and check the digests of files"},
    {"key", "Create, list and move signing keys"},
    {"context", "Select and configure homes"},
    {"policy", "Update the voters and witnesses of a trust policy"},
    {"deploy", "Write, check and repair an exchange's deployment"},
    {"genesis", "Found a new chain"},
    {"decide", "Propose and vote on decisions of the consortium"},
    {"voter", "List, add, replace and remove nodes"},
    {"node", "Run a node, or join one to a chain"},
    {"recover", "Restart a chain that has lost most of its voters"},
};

constexpr ExitStatus kExitStatuses[] = {
    {0, "The command succeeded"},
    {1, "The command failed"},
    {2, "The command line is invalid"},
    {3, "The object was not found"},
    {4, "A rule rejected the record or file"},
    {5, "The caller is not authorised"},
    {6, "The node is unavailable: retry, or run `circula submit --resume`"},
    {7, "The proof is not valid"},
    {8, "The audit or reconciliation has findings"},
    {9, "A local file, port or permission is at fault"},
    {130, "The command was interrupted"},
};

}  // namespace

std::vector<std::string_view> HelpTopic::words() const {
  std::vector<std::string_view> all = featured;
  all.insert(all.end(), others.begin(), others.end());
  return all;
}

std::span<const HelpTopic> help_topics() {
  static const HelpTopic topics[] = {
      {"Try Circula", {"demo", "up", "page"}, {"down", "clock"}},
      {"Register and trade data",
       {"sell", "buy", "submit"},
       {"draft", "sign", "import", "approval", "tasks", "digest", "revenue", "usage", "bill-run"}},
      {"Deliver data and serve members", {}, {"connector", "download", "token", "portal"}},
      {"Read the ledger",
       {"find", "title", "statement"},
       {"show", "history", "market", "overdue", "report", "tax-report", "feed"}},
      {"Check without trusting a node", {"verify", "audit"}, {"proof", "reconcile", "export", "policy"}},
      {"Manage keys and homes", {}, {"org", "key", "context"}},
      {"Govern a consortium", {}, {"genesis", "decide", "voter", "rules"}},
      {"Operate a node",
       {},
       {"deploy", "node", "config", "status", "rejections", "evidence", "backup", "restore", "recover",
        "bench"}},
      {"Get help", {}, {"explain", "manual", "completion", "version"}},
  };
  return topics;
}

std::string_view first_word(const Command& command) { return command.path.substr(0, command.path.find(' ')); }

std::string_view word_summary(std::string_view word) {
  for (const auto& [group, summary] : kGroupSummaries) {
    if (group == word) return summary;
  }
  for (const Command& command : all_commands()) {
    if (first_word(command) == word) return command.summary;
  }
  return {};
}

std::span<const ExitStatus> exit_statuses() { return kExitStatuses; }

std::string command_usage(const Command& command) {
  std::string line = "circula " + std::string(command.path);
  for (const Option& option : command.options) {
    if (!is_positional(option)) continue;
    const std::string name = std::string(option.name) + (option.take == Take::kList ? "..." : "");
    line += option.required ? " " + name : " [" + name + "]";
  }
  return std::ranges::all_of(command.options, is_positional) ? line : line + " " + tr("[options]");
}

std::string option_label(const Option& option) {
  std::string label(option.name);
  if (const auto comma = label.find(','); comma != std::string::npos) label.insert(comma + 1, " ");
  return option.value.empty() ? label : label + " " + std::string(option.value);
}

std::string option_help(const Option& option) {
  const std::string help = translated(option.help_message != nullptr ? *option.help_message : option.help);
  return option.required && !is_positional(option) ? tr("{} (required)", help) : help;
}

}  // namespace circula::cli
