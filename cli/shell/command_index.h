// The outline that help, the man pages and the command reference share.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/shell/command.h"

namespace circula::cli {

// Top-level commands, grouped by task. Only the featured ones appear in `circula --help`.
struct HelpTopic {
  std::string_view heading;
  std::vector<std::string_view> featured;
  std::vector<std::string_view> others;

  [[nodiscard]] std::vector<std::string_view> words() const;
};
[[nodiscard]] std::span<const HelpTopic> help_topics();

// "key" for "key new".
[[nodiscard]] std::string_view first_word(const Command& command);
// The summary of a top-level command, or of the group of commands that starts with `word`.
[[nodiscard]] std::string_view word_summary(std::string_view word);

struct ExitStatus {
  int code;
  std::string_view meaning;
};
[[nodiscard]] std::span<const ExitStatus> exit_statuses();

// "circula key new NAME [options]"
[[nodiscard]] std::string command_usage(const Command& command);
// "-o, --output FILE"
[[nodiscard]] std::string option_label(const Option& option);
// The option's help in the output language, marked if the option is required.
[[nodiscard]] std::string option_help(const Option& option);

}  // namespace circula::cli
