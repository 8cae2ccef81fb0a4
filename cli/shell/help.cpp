#include "cli/shell/help.h"

#include "cli/shell/command_index.h"
#include "cli/shell/terminal.h"
#include "client/text/columns.h"
#include "client/text/language.h"

namespace circula::cli {
namespace {

// The columns at which descriptions start.
constexpr std::size_t kOverviewColumn = 14;
constexpr std::size_t kHelpColumn = 26;

// A long label gets a line of its own.
std::string help_row(std::string_view label, std::string_view description, std::size_t column = kHelpColumn) {
  const std::string left = "  " + std::string(label);
  const bool fits = display_width(left) + 2 <= column;
  return (fits ? align_left(left, column) : left + "\n" + std::string(column, ' ')) +
         wrapped(description, column, Streams::kColumns) + "\n";
}

std::string option_rows(std::span<const Option> options) {
  std::string text;
  for (const Option& option : options) text += help_row(option_label(option), option_help(option));
  return text;
}

std::string subcommand_rows(std::string_view group) {
  const std::string prefix = std::string(group) + " ";
  std::string text;
  std::string_view heading;
  for (const Command& command : all_commands()) {
    if (!command.path.starts_with(prefix)) continue;
    if (text.empty() || command.heading != heading) {
      heading = command.heading;
      const std::string untitled = text.empty() ? tr("Commands") : tr("Other commands");
      text += "\n" + (heading.empty() ? untitled : translated(heading)) + "\n";
    }
    text += help_row(command.path.substr(prefix.size()), translated(command.summary));
  }
  return text;
}

std::string topic_rows(std::string_view heading, const std::vector<std::string_view>& words) {
  if (words.empty()) return {};
  std::string text = "\n" + translated(heading) + "\n";
  for (const std::string_view word : words)
    text += help_row(word, translated(word_summary(word)), kOverviewColumn);
  return text;
}

std::string help_header() {
  return tr("Circula is a verifiable ledger of data ownership, trades and income.\n") +
         tr("Usage: circula COMMAND [arguments] [options]\n");
}

}  // namespace

std::string program_help() {
  std::string text = help_header();
  for (const HelpTopic& topic : help_topics()) text += topic_rows(topic.heading, topic.featured);
  return text + tr("\nRun `circula help COMMAND` for details, or `circula help all` for all commands.\n");
}

std::string full_help() {
  constexpr std::size_t kExitColumn = 7;
  std::string text = help_header();
  for (const HelpTopic& topic : help_topics()) text += topic_rows(topic.heading, topic.words());
  text += tr("\nGlobal options\n") + option_rows(global_options()) + tr("\nExit codes\n");
  for (const ExitStatus& status : exit_statuses())
    text += help_row(std::to_string(status.code), translated(status.meaning), kExitColumn);
  return text;
}

std::string group_help(std::string_view group) {
  return tr("Usage: circula {} COMMAND\n", group) + subcommand_rows(group);
}

std::string command_help(const Command& command) {
  std::string text = translated(command.summary) + tr("\n\nUsage: {}\n", command_usage(command));
  const UserMessage details = command.details_message != nullptr ? *command.details_message : command.details;
  if (!details.empty()) text += "\n" + wrapped(translated(details), 0, Streams::kColumns) + "\n";
  if (!command.options.empty()) text += tr("\nArguments and options\n") + option_rows(command.options);
  text += subcommand_rows(command.path);
  text += tr("\nExample\n  circula {} {}\n", command.path, command.example);
  return text + tr("\nRun `circula help all` for the global options.\n");
}

}  // namespace circula::cli
