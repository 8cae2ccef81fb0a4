#include "cli/shell/manual.h"

#include <algorithm>

#include "cli/shell/command_index.h"
#include "cli/shell/command_line.h"
#include "client/text/language.h"

namespace circula::cli {
namespace {

// Text that troff shows as it stands.
std::string plain(std::string_view text) {
  std::string out;
  bool begins_line = true;
  for (const char c : text) {
    if (begins_line && (c == '.' || c == '\'')) out += "\\&";
    begins_line = c == '\n';
    if (c == '\\') {
      out += "\\e";
    } else if (c == '-') {
      out += "\\-";
    } else {
      out += c;
    }
  }
  return out;
}

std::string bold(std::string_view text) { return "\\fB" + plain(text) + "\\fR"; }
std::string slanted(std::string_view text) { return "\\fI" + plain(text) + "\\fR"; }

std::string page_head(const std::string& name, std::string_view summary) {
  return ".TH " + name + " 1 \"\" \"Circula " CIRCULA_VERSION "\" \"Circula\"\n.SH NAME\n" + plain(name) +
         " \\- " + plain(summary) + "\n";
}

std::string option_items(std::span<const Option> options) {
  std::string text;
  for (const Option& option : options) {
    std::string name(option.name);
    if (const auto comma = name.find(','); comma != std::string::npos) name.insert(comma + 1, " ");
    text += ".TP\n" + (is_positional(option) ? slanted(name) : bold(name));
    if (!option.value.empty()) text += " " + slanted(option.value);
    text += "\n" + plain(option_help(option)) + "\n";
  }
  return text;
}

std::string synopsis(const Command& command) {
  std::string line = bold("circula " + std::string(command.path));
  bool has_options = false;
  for (const Option& option : command.options) {
    has_options = has_options || !is_positional(option);
    if (is_positional(option))
      line += option.required ? " " + slanted(option.name) : " [" + slanted(option.name) + "]";
  }
  return line + (has_options ? " [" + slanted("options") + "]" : "") + "\n";
}

std::string command_section(const Command& command) {
  std::string text = ".SS " + plain(command.path) + "\n" + synopsis(command) + ".PP\n" +
                     plain(command.summary) + ".\n" + option_items(command.options);
  if (!command.details.empty()) text += ".PP\n" + plain(command.details) + "\n";
  return text + ".PP\nExample:\n.PP\n.nf\n.RS\ncircula " + plain(command.path) + " " +
         plain(command.example) + "\n.RE\n.fi\n";
}

std::string main_page() {
  std::string text = page_head("circula", "a verifiable ledger of data ownership, trades and income") +
                     ".SH SYNOPSIS\n" + bold("circula") + " " + slanted("command") + " [" +
                     slanted("arguments") + "] [" + slanted("options") + "]\n.SH DESCRIPTION\n" +
                     "Runs a node, signs and submits records, reads the ledger and verifies proofs.\n"
                     "Each command has its own page, such as " +
                     bold("circula-submit") + "(1).\n.SH COMMANDS\n";
  for (const HelpTopic& topic : help_topics()) {
    text += ".SS " + plain(topic.heading) + "\n";
    for (const std::string_view word : topic.words())
      text += ".TP\n" + bold(word) + "\n" + plain(word_summary(word)) + "\n";
  }
  text += ".SH OPTIONS\n" + option_items(global_options()) + ".SH EXIT STATUS\n";
  for (const ExitStatus& status : exit_statuses())
    text += ".TP\n" + bold(std::to_string(status.code)) + "\n" + plain(status.meaning) + "\n";
  return text + ".SH FILES\n.TP\n" + slanted("/var/lib/circula/node/node.toml") +
         "\nThe settings of the node that " + bold("circula.service") + " runs.\n.TP\n" +
         slanted("./.circula") + "\nKeys, contexts, receipts and the outbox, unless " + bold("--home") +
         " specifies another directory.\n";
}

// "'it'\\''s'" for fish, which knows \\' inside quotes.
std::string fish_quoted(std::string_view text) {
  std::string out = "'";
  for (const char c : text) {
    if (c == '\'' || c == '\\') out += '\\';
    out += c;
  }
  return out + "'";
}

// A row for an option, where `condition` holds.
std::string fish_option(const std::string& condition, const Option& option) {
  if (is_positional(option)) return {};
  std::string row =
      "complete -c circula -n " + fish_quoted(condition) + " -l " + std::string(long_name(option));
  if (option.name.starts_with('-') && !option.name.starts_with("--"))
    row += " -s " + std::string(option.name.substr(1, 1));
  if (option.take != Take::kFlag) row += " -r";
  return row + " -d " + fish_quoted(option.help) + "\n";
}

}  // namespace

std::map<std::string, std::string> manual_pages() {
  const LanguageScope english(Language::kEnglish);
  std::map<std::string_view, std::string> sections;
  for (const Command& command : all_commands()) sections[first_word(command)] += command_section(command);
  std::map<std::string, std::string> pages{{"circula.1", main_page()}};
  for (const auto& [word, commands] : sections) {
    const std::string name = "circula-" + std::string(word);
    pages[name + ".1"] = page_head(name, word_summary(word)) + ".SH COMMANDS\n" + commands +
                         ".SH SEE ALSO\n" + bold("circula") + "(1), which lists the global options\n";
  }
  return pages;
}

std::string bash_completion() {
  // For each path the words that may follow.
  std::map<std::string, std::string> words;
  std::string globals;
  for (const Option& option : global_options()) globals += std::string(long_name(option)) + " ";
  for (const Command& command : all_commands()) {
    std::string path(command.path);
    for (const Option& option : command.options) {
      if (!is_positional(option)) words[path] += std::string(long_name(option)) + " ";
    }
    words[path] += globals;
    while (!path.empty()) {
      const auto space = path.find_last_of(' ');
      const std::string parent = space == std::string::npos ? "" : path.substr(0, space);
      const std::string name = space == std::string::npos ? path : path.substr(space + 1);
      std::string& list = words[parent];
      if ((" " + list).find(" " + name + " ") == std::string::npos) list += name + " ";
      path = parent;
    }
  }
  std::string text =
      "_circula() {\n  local path=\"\" word at\n  for ((at = 1; at < COMP_CWORD; at++)); do\n"
      "    word=\"${COMP_WORDS[at]}\"\n    [[ \"$word\" == -* ]] || path=\"${path:+$path }$word\"\n  done\n"
      "  local words=\"\"\n  case \"$path\" in\n";
  for (auto place = words.rbegin(); place != words.rend(); ++place) {  // longer paths first
    text += "    \"" + place->first + "\"" + (place->first.empty() ? "" : "*") + ") words=\"" +
            place->second + "\" ;;\n";
  }
  return text +
         "  esac\n  COMPREPLY=($(compgen -W \"$words\" -- \"${COMP_WORDS[COMP_CWORD]}\"))\n"
         "  [[ ${#COMPREPLY[@]} -gt 0 ]] || COMPREPLY=($(compgen -f -- \"${COMP_WORDS[COMP_CWORD]}\"))\n}\n"
         "complete -F _circula circula\n";
}

std::string zsh_completion() {
  return "#compdef circula\nautoload -U +X bashcompinit && bashcompinit\n" + bash_completion();
}

std::string fish_completion() {
  // The words of the command so far, without options.
  std::string text =
      "function __circula_words\n    set -l words (commandline -opc)\n    set -e words[1]\n"
      "    string match -v -- '-*' $words\nend\n"
      "function __circula_at\n    test (string join ' ' (__circula_words)) = \"$argv\"\nend\n"
      "function __circula_in\n    string match -q -- \"$argv *\" (string join ' ' (__circula_words))' "
      "'\nend\n"
      "complete -c circula -f -n '__circula_at'\n";
  std::map<std::string, std::string> known;  // by path: its summary; empty for a group
  for (const Command& command : all_commands()) {
    std::string path(command.path);
    known[path] = command.summary;
    for (auto space = path.rfind(' '); space != std::string::npos; space = path.rfind(' ')) {
      path.resize(space);
      known.try_emplace(path);
    }
  }
  for (const auto& [path, summary] : known) {
    const auto space = path.rfind(' ');
    const std::string parent = space == std::string::npos ? "" : path.substr(0, space);
    text += "complete -c circula -n " + fish_quoted("__circula_at " + parent) + " -a " +
            path.substr(space == std::string::npos ? 0 : space + 1) + " -d " + fish_quoted(summary) + "\n";
  }
  for (const Command& command : all_commands()) {
    for (const Option& option : command.options)
      text += fish_option("__circula_in " + std::string(command.path), option);
  }
  for (const Option& option : global_options()) text += fish_option("true", option);
  return text;
}

}  // namespace circula::cli
