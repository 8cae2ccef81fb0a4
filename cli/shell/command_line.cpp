#include "cli/shell/command_line.h"

#include <re2/re2.h>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>
#include <deque>
#include <set>
#include <sstream>

#include "crypto/try.h"
#include "ledger/values/nearest_name.h"

namespace circula::cli {
namespace {

bool is_option(std::string_view word) { return word.size() > 1 && word.front() == '-'; }

// Whether one of the option's names is this word.
bool has_name(const Option& option, std::string_view word) {
  std::string_view rest = option.name;
  while (true) {
    const auto comma = rest.find(',');
    if (rest.substr(0, comma) == word) return true;
    if (comma == std::string_view::npos) return false;
    rest.remove_prefix(comma + 1);
  }
}

const Option* find_option(std::span<const Option> options, std::string_view word) {
  const auto found = std::find_if(options.begin(), options.end(),
                                  [&](const Option& option) { return has_name(option, word); });
  return found == options.end() ? nullptr : &*found;
}

bool begins_command(std::string_view path) {
  return std::any_of(all_commands().begin(), all_commands().end(), [&](const Command& command) {
    return command.path == path || (command.path.starts_with(path) && command.path[path.size()] == ' ');
  });
}

const Command* find_command(std::string_view path) {
  const auto found = std::find_if(all_commands().begin(), all_commands().end(),
                                  [&](const Command& command) { return command.path == path; });
  return found == all_commands().end() ? nullptr : &*found;
}

// The names that may follow a group's path.
std::vector<std::string> names_below(const std::string& path) {
  std::set<std::string> names;
  const std::string prefix = path.empty() ? "" : path + " ";
  for (const Command& command : all_commands()) {
    if (!command.path.starts_with(prefix)) continue;
    const std::string_view rest = command.path.substr(prefix.size());
    names.insert(std::string(rest.substr(0, rest.find(' '))));
  }
  return {names.begin(), names.end()};
}

// Words that people try as commands.
constexpr std::pair<std::string_view, std::string_view> kCommandSynonyms[] = {{"register", "submit asset"},
                                                                              {"register", "sell"},
                                                                              {"publish", "sell"},
                                                                              {"upload", "connector publish"},
                                                                              {"purchase", "buy"},
                                                                              {"order", "buy"},
                                                                              {"search", "find"},
                                                                              {"list", "find"},
                                                                              {"ls", "find"},
                                                                              {"get", "show"},
                                                                              {"login", "page"},
                                                                              {"ui", "page"},
                                                                              {"web", "page"},
                                                                              {"start", "up"},
                                                                              {"stop", "down"},
                                                                              {"balance", "statement"},
                                                                              {"income", "statement"},
                                                                              {"inbox", "tasks"},
                                                                              {"todo", "tasks"},
                                                                              {"approve", "approval give"},
                                                                              {"whoami", "context show"},
                                                                              {"join", "org init"},
                                                                              {"withdraw", "submit payout"}};

// The commands that an unknown first word may stand for: by its meaning, or without their group.
std::vector<std::string> commands_meant(const std::string& word) {
  constexpr std::size_t kSuggestionsMax = 3;
  std::vector<std::string> paths;
  for (const auto& [synonym, path] : kCommandSynonyms) {
    if (synonym == word) paths.emplace_back(path);
  }
  for (const std::string& group : names_below("")) {
    if (begins_command(group + " " + word)) paths.push_back(group + " " + word);
  }
  paths.resize(std::min(paths.size(), kSuggestionsMax));
  return paths;
}

Error unknown_command(const std::string& group, const std::string& word) {
  const UserMessage fault =
      UserMessage("unknown command \"circula {}\"", group.empty() ? word : group + " " + word);
  const auto meant = group.empty() ? commands_meant(word) : std::vector<std::string>();
  if (meant.empty())
    return error(Code::E_USAGE, fault.followed_by(ledger::nearest_name_hint(word, names_below(group))));
  std::string commands;
  for (const std::string& path : meant)
    commands += (commands.empty() ? "`circula " : ", `circula ") + path + "`";
  return error(Code::E_USAGE, UserMessage("{}; {}", fault, UserMessage("related commands: {}", commands)));
}

struct Split {
  std::string path;
  std::vector<std::string> rest;  // all other words, in order
};

// Takes the words that name the command out of the others. Words after the path's end stay arguments.
Result<Split> split_path(const std::vector<std::string>& words) {
  Split split;
  bool path_ended = false;
  for (std::size_t at = 0; at < words.size(); ++at) {
    const std::string& word = words[at];
    if (word == "--") path_ended = true;
    if (!path_ended && is_option(word)) {
      split.rest.push_back(word);
      const Option* option = find_option(global_options(), word);
      if (option == nullptr) {
        path_ended = find_command(split.path) != nullptr;
      } else if (option->take != Take::kFlag && at + 1 < words.size()) {
        split.rest.push_back(words[++at]);
      }
      continue;
    }
    const std::string longer = split.path.empty() ? word : split.path + " " + word;
    if (!path_ended && begins_command(longer)) {
      split.path = longer;
      continue;
    }
    if (!path_ended && find_command(split.path) == nullptr) return unknown_command(split.path, word);
    path_ended = true;
    split.rest.push_back(word);
  }
  return split;
}

Error unknown_option(const Command& command, const std::string& word) {
  std::vector<std::string> names;
  for (const auto options : {command.options, global_options()}) {
    for (const Option& option : options) {
      if (!is_positional(option)) names.emplace_back(long_name(option));
    }
  }
  const UserMessage fault("circula {} has no option \"{}\"", command.path, word);
  const auto replaces = [&](std::string_view name, std::initializer_list<std::string_view> removed) {
    return std::ranges::count(names, name) != 0 &&
           std::ranges::count(removed, word.substr(0, word.find('='))) != 0;
  };
  if (replaces("--through",
               {"--to", "--valid-to", "--not-after", "--open-until", "--overlap-until", "--expires"}))
    return error(Code::E_USAGE, fault.followed_by("give the last day with --through, which includes it"));
  if (replaces("--instalment", {"--milestone"}))
    return error(Code::E_USAGE,
                 fault.followed_by(
                     "use --instalment AMOUNT@DAY, with the amount in yuan and the last day for delivery"));
  return error(Code::E_USAGE, fault.followed_by(ledger::nearest_name_hint(word, names)));
}

// The place of one option's values while CLI11 parses; a deque keeps them where they are.
struct Slot {
  const Option* option;
  std::vector<std::string> values;  // of a list
  std::string value;                // of an option that takes one
  bool flag = false;
  CLI::Option* parsed = nullptr;
};

void add_options(CLI::App& app, std::span<const Option> options, std::deque<Slot>& slots) {
  for (const Option& option : options) {
    // A command's own option stands before the global one of the same name.
    const bool shadowed = std::any_of(slots.begin(), slots.end(), [&](const Slot& slot) {
      return long_name(*slot.option) == long_name(option);
    });
    if (shadowed) continue;
    Slot& slot = slots.emplace_back(Slot{&option, {}, {}, false, nullptr});
    const std::string name(option.name);
    if (option.take == Take::kFlag) {
      slot.parsed = app.add_flag(name, slot.flag);
    } else if (option.take == Take::kValue) {
      slot.parsed = app.add_option(name, slot.value);
    } else {
      slot.parsed = app.add_option(name, slot.values);
      if (is_positional(option)) {
        slot.parsed->expected(option.required ? 1 : 0, -1);
      } else {
        slot.parsed->delimiter(long_name(option) == "--output" ? '\0' : ',')
            ->expected(1)
            ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll)
            ->allow_extra_args(false);
      }
    }
  }
}

bool names_a_place(const Option& option) {
  return option.value == "FILE" || option.value == "DIR" || find_option(global_options(), long_name(option));
}

// Rewrites amounts and dates that are typed as Chinese output prints them: 1000元, 2026年12月31日.
std::string in_standard_notation(std::string text) {
  static const std::pair<RE2, const char*> forms[] = {
      {R"((\d) ?元($|@))", R"(\1 CNY\2)"},
      {R"(年(\d)月)", R"(年0\1月)"},
      {R"(月(\d)日)", R"(月0\1日)"},
      {R"((\d{4})年(\d\d)月(\d\d)日 (\d\d:\d\d:[\d.]+)$)", R"(\1-\2-\3T\4+08:00)"},
      {R"((\d{4})年(\d\d)月(\d\d)日)", R"(\1-\2-\3)"},
      {R"((\d{4})年(\d\d)月($|\D))", R"(\1-\2\3)"},
      {R"(^(\d{4})年第(\d)季度$)", R"(\1-Q\2)"},
      {R"(^(20\d\d)年$)", R"(\1)"}};
  for (const auto& [chinese, standard] : forms) RE2::GlobalReplace(&text, chinese, standard);
  return text;
}

// The name of an option's value determines its notation. Names, paths and other free text never change.
std::vector<std::string> standard_values(const Option& option, std::vector<std::string> typed) {
  static const RE2 figure(R"(\b(AMOUNT|PRICE|DAY|DATES?|TIME|MONTHS?|QUARTER|YEAR|PERIOD|POINT)\b)");
  static const RE2 codes("ACTIVITIES|ACTS|CODES|CONTEXTS|DATES|IDS|KINDS|METHODS|MODES|RIGHTS|TYPES");
  static const RE2 chinese_comma("(，|、) ?");
  const std::string value_name(option.value);
  std::vector<std::string> values;
  for (std::string& value : typed) {
    if (RE2::PartialMatch(value_name, figure)) value = in_standard_notation(std::move(value));
    const bool has_items =
        RE2::FullMatch(value_name, codes) && RE2::GlobalReplace(&value, chinese_comma, ",") > 0;
    if (has_items && option.take == Take::kList) {
      std::istringstream items(value);
      for (std::string item; std::getline(items, item, ',');) values.push_back(item);
    } else {
      values.push_back(std::move(value));
    }
  }
  return values;
}

Result<Arguments> parse_options(const Command& command, std::vector<std::string> words) {
  CLI::App app;
  app.set_help_flag();
  app.allow_extras();
  std::deque<Slot> slots;
  add_options(app, command.options, slots);
  add_options(app, global_options(), slots);
  for (const std::string& word : words) {
    const std::string name = word.substr(0, word.find('='));  // --yes=false is no --yes
    const Option* option = find_option(command.options, name);
    if (option == nullptr) option = find_option(global_options(), name);
    if (option != nullptr && option->take == Take::kFlag && name != word)
      return error(Code::E_USAGE, UserMessage("{} takes no value", name));
  }
  std::reverse(words.begin(), words.end());  // CLI11 takes them from the back
  try {
    app.parse(std::move(words));
  } catch (const CLI::ArgumentMismatch& refused) {
    const std::string_view message = refused.what();  // starts with the option's name
    return error(Code::E_USAGE,
                 UserMessage("{} requires exactly one value", message.substr(0, message.find(':'))));
  } catch (const CLI::ParseError& refused) {
    return error(Code::E_USAGE,
                 UserMessage("{}: {}", std::string("circula ") + std::string(command.path), refused.what()));
  }
  for (const std::string& word : app.remaining()) {
    if (word == "--") continue;
    if (is_option(word)) return unknown_option(command, word);
    return error(Code::E_USAGE, UserMessage("unexpected argument \"{}\"", word));
  }
  Arguments arguments;
  for (Slot& slot : slots) {
    std::string_view name = long_name(*slot.option);
    if (slot.parsed->count() == 0) {
      if (slot.option->required) return error(Code::E_USAGE, UserMessage("{} is required", name));
      continue;
    }
    if (!is_positional(*slot.option)) name.remove_prefix(2);
    if (slot.option->take == Take::kValue) {
      // A shell's variable that is not set, and the default would take its place.
      if (slot.value.empty() && names_a_place(*slot.option))
        return error(Code::E_USAGE, UserMessage("{} is empty", long_name(*slot.option)));
      slot.values = {slot.value};
    }
    arguments.set(std::string(name), standard_values(*slot.option, std::move(slot.values)));
  }
  return arguments;
}

// The index of the first word from `at` on that is neither a global option nor its value.
std::size_t skip_global_options(const std::vector<std::string>& words, std::size_t at) {
  while (at < words.size()) {
    const std::string name = words[at].substr(0, words[at].find('='));
    const Option* option = find_option(global_options(), name);
    if (option == nullptr) break;
    at += option->take == Take::kFlag || name != words[at] ? 1U : 2U;
  }
  return at;
}

}  // namespace

std::string_view long_name(const Option& option) {
  const auto comma = option.name.find(',');
  return comma == std::string_view::npos ? option.name : option.name.substr(comma + 1);
}

bool is_positional(const Option& option) { return option.name.front() != '-'; }

std::string command_path(const std::vector<std::string>& words) {
  std::string path;
  for (std::size_t at = 0; at < words.size(); ++at) {
    const std::string& word = words[at];
    if (word == "--") break;
    if (is_option(word)) {
      const Option* option = find_option(global_options(), word);
      if (option == nullptr) break;
      if (option->take != Take::kFlag) ++at;
      continue;
    }
    const std::string longer = path.empty() ? word : path + " " + word;
    if (!begins_command(longer)) break;
    path = longer;
  }
  return path;
}

bool has_flag(const std::vector<std::string>& words, std::string_view long_name) {
  for (const std::string& word : words) {
    if (word == "--") return false;
    if (word == long_name) return true;
  }
  return false;
}

std::string option_value(const std::vector<std::string>& words, std::string_view long_name) {
  const std::string joined = std::string(long_name) + "=";
  for (std::size_t at = 0; at < words.size() && words[at] != "--"; ++at) {
    if (words[at] == long_name && at + 1 < words.size()) return words[at + 1];
    if (words[at].starts_with(joined)) return words[at].substr(joined.size());
  }
  return {};
}

Result<Invocation> parse_command_line(const std::vector<std::string>& given) {
  std::vector<std::string> words = given;
  const auto is_word = [&](std::size_t at, std::string_view word) {
    return at < words.size() && words[at] == word;
  };
  const std::size_t first = skip_global_options(words, 0);
  Invocation invocation;
  if (is_word(first, "help")) {
    words[first] = "--help";  // `circula help sign` is `circula sign --help`
    invocation.help = invocation.help_all = is_word(skip_global_options(words, first), "all");
    if (invocation.help_all) return invocation;
  } else if (is_word(first, "--version")) {
    words[first] = "version";
    words.emplace_back("--short");
  }
  CIRCULA_TRY(auto split, split_path(words));
  invocation.command = find_command(split.path);
  invocation.group = split.path;
  invocation.help = has_flag(words, "--help") || has_flag(words, "-h");
  if (invocation.help) return invocation;
  if (invocation.command == nullptr) {
    if (split.path.empty() && split.rest.empty()) {
      invocation.help = true;
      return invocation;
    }
    return error(Code::E_USAGE, UserMessage("a command is missing after \"circula{}\"",
                                            (split.path.empty() ? "" : " " + split.path)));
  }
  CIRCULA_TRY(auto arguments, parse_options(*invocation.command, std::move(split.rest)));
  invocation.arguments = std::move(arguments);
  return invocation;
}

}  // namespace circula::cli
