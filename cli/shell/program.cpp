#include "cli/shell/program.h"

#include <fmt/core.h>
#include <re2/re2.h>
#include <boost/json.hpp>
#include <cstdlib>
#include <new>
#include <sstream>

#include "cli/shell/command_line.h"
#include "cli/shell/help.h"
#include "cli/shell/language_choice.h"
#include "cli/shell/passwords.h"
#include "client/files/local_file.h"
#include "client/proofs/current_checkpoint.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/openssl.h"

namespace circula::cli {
namespace {

bool is_utf8_locale(const Environment& environment) {
  for (const char* variable : {"LC_ALL", "LC_CTYPE", "LANG"}) {
    const std::string value = environment(variable).value_or("");
    if (value.empty()) continue;
    return value.find("UTF-8") != std::string::npos || value.find("utf8") != std::string::npos;
  }
  return false;
}

Result<TerminalStyle> style_of(const Arguments& globals, const Streams& streams,
                               const Environment& environment) {
  TerminalStyle style;
  const std::string when = globals.text("color", "auto");
  if (when != "auto" && when != "always" && when != "never") {
    return error(Code::E_USAGE, UserMessage("--color must be auto, always or never, not \"{}\"", when));
  }
  const bool plain =
      !environment("NO_COLOR").value_or("").empty() || environment("TERM").value_or("") == "dumb";
  style.colour_out = when == "always" || (when == "auto" && streams.out_is_terminal && !plain);
  style.colour_err = when == "always" || (when == "auto" && streams.err_is_terminal && !plain);
  style.ascii = globals.has("ascii") || !is_utf8_locale(environment);
  // A program that asks for JSON reads standard error too, and expects only errors there.
  style.quiet = globals.has("quiet") || (globals.has("json") && !streams.err_is_terminal);
  style.yes = globals.has("yes");
  return style;
}

int report(const Error& problem, std::string_view command, bool json, Language language, Terminal& terminal) {
  if (json) {
    terminal.complain(boost::json::serialize(problem_json(problem, command, language)) + "\n");
  } else {
    terminal.complain(problem_text(problem, command, terminal));
  }
  return exit_code(problem.code);
}

std::string help_of(const Invocation& invocation) {
  if (invocation.help_all) return full_help();
  if (invocation.command != nullptr) return command_help(*invocation.command);
  return invocation.group.empty() ? program_help() : group_help(invocation.group);
}

// Nothing else in the program ends a command by an exception.
Result<int> run_within_memory(const Command& command, Shell& shell, const Arguments& arguments) {
  try {
    auto done = command.run(shell, arguments);
    if (!done && done.error().field == kNotCurrentField) return with_last_proven_time(shell, done.error());
    return done;
  } catch (const std::bad_alloc&) {
    return error(Code::E_LIMIT, "the command ran out of memory");
  } catch (const crypto::LibraryFailure& failure) {
    return error(Code::E_UNAVAILABLE, failure.what());
  }
}

bool takes_output_itself(const Command& command) {
  for (const Option& option : command.options) {
    if (long_name(option) == "--output") return true;
  }
  return false;
}

// A shell removes only ASCII quotes, and a name on the ledger is permanent.
void warn_of_curly_quotes(Terminal& terminal, const Arguments& arguments) {
  static const RE2 enclosed("[“”‘].*[“”’]");
  for (const char* option : {"title", "name"}) {
    if (RE2::FullMatch(arguments.text(option), enclosed))
      terminal.complain(
          tr("{} The quotation marks in --{} {} become part of the name. To omit them, type straight quotes "
             "(\") instead.\n",
             terminal.attention(), option, shown_sentence(arguments.text(option))));
  }
}

}  // namespace

int run_program(const std::vector<std::string>& words, const Streams& streams,
                const Environment& environment) {
  Terminal terminal(streams);
  const std::string command = command_path(words);
  // These are read before parsing, so that they also apply to help and usage errors.
  const bool json = has_flag(words, "--json");
  const std::string lang = option_value(words, "--lang");
  const LanguageChoice language = choose_language(lang, environment);
  const LanguageScope scope(json ? Language::kEnglish : language.terminal);
  // Only a warning, because earlier releases accepted any value.
  if (!json && !lang.empty() && !lang.starts_with("en") && !lang.starts_with("zh"))
    terminal.complain(
        fmt::format("warning: --lang must be en or zh, not {}; using English\n", quoted_text(lang)));
  const auto redacted = [&words](Error problem) {
    problem.detail = problem.detail.filtered(
        [&words](std::string_view text) { return without_passwords(std::string(text), words); });
    return problem;
  };
  auto invocation = parse_command_line(words);
  if (!invocation) return report(redacted(invocation.error()), command, json, language.preferred, terminal);
  const Arguments& arguments = invocation->arguments;
  Shell shell(terminal, environment, arguments);
  auto style = style_of(arguments, streams, environment);
  if (!style) return report(style.error(), command, shell.json(), shell.language(), terminal);
  terminal.set_style(*style);
  if (invocation->help) {
    terminal.print(help_of(*invocation));
    return 0;
  }
  if (!json) warn_of_curly_quotes(terminal, arguments);
  const std::string output = takes_output_itself(*invocation->command) ? "" : arguments.text("output");
  if (!output.empty()) {
    // Before the command does what cannot be taken back.
    if (auto good = terminal.set_output_file(output); !good)
      return report(good.error(), command, shell.json(), shell.language(), terminal);
  }
  auto done = run_within_memory(*invocation->command, shell, arguments);
  // What was found before an error is kept: the steps of a verification say why it failed.
  auto finished = terminal.finish();
  if (!done) return report(redacted(done.error()), command, shell.json(), shell.language(), terminal);
  if (!finished) return report(finished.error(), command, shell.json(), shell.language(), terminal);
  if (!output.empty() && exists(output)) terminal.note(tr("Saved {}", output));
  return *done;
}

Result<std::string> run_command(const std::vector<std::string>& words, const std::string& input) {
  std::istringstream in(input);
  std::ostringstream out;
  std::ostringstream err;
  const char* inherited = output_language() == Language::kChinese ? "zh" : "en";
  const auto language = [inherited](const std::string& name) -> std::optional<std::string> {
    if (name == "CIRCULA_LANG") return inherited;
    const char* value = name == "LANG" || name.starts_with("LC_") ? std::getenv(name.c_str()) : nullptr;
    return value == nullptr ? std::nullopt : std::optional<std::string>(value);
  };
  if (run_program(words, Streams{in, out, err}, language) == 0) return out.str();
  std::string command = "circula";
  for (const std::string& word : words) command += " " + word;
  return error(Code::E_FILE, UserMessage("{} failed:\n{}", command, err.str()));
}

}  // namespace circula::cli
