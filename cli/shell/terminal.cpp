#include "cli/shell/terminal.h"
#include "client/text/quoted_text.h"

#include <termios.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "client/files/local_file.h"
#include "client/text/language.h"
#include "client/text/typed_text.h"

namespace circula::cli {
namespace {

// Whether a file's name promises a format that its content does not have.
bool is_misnamed_text(std::string_view path, std::string_view content) {
  if (content.starts_with('<') || content.starts_with('{') || content.starts_with('[')) return false;
  constexpr std::string_view kEndings[] = {".html", ".htm", ".json", ".pdf", ".docx", ".xlsx", ".xls"};
  return std::ranges::any_of(kEndings, [&](std::string_view ending) { return path.ends_with(ending); });
}

}  // namespace
namespace {

using ledger::Code;
using ledger::error;

std::string coloured(std::string_view text, Colour colour) {
  const char* code = colour == Colour::kRed      ? "31"
                     : colour == Colour::kGreen  ? "32"
                     : colour == Colour::kYellow ? "33"
                                                 : "1";
  return std::string("\x1b[") + code + "m" + std::string(text) + "\x1b[0m";
}

// A word as a shell reads it back.
std::string as_shell_word(const std::string& word) {
  const bool plain = !word.empty() && std::all_of(word.begin(), word.end(), [](char c) {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
           std::string_view("-_./@:=,+%").find(c) != std::string_view::npos;
  });
  if (plain) return word;
  std::string out = "'";
  for (const char c : word) out += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return out + "'";
}

// Turns the echo of the terminal off while it lives.
class SilentInput {
 public:
  SilentInput() {
    if (tcgetattr(STDIN_FILENO, &before_) != 0) return;
    termios silent = before_;
    silent.c_lflag &= ~static_cast<tcflag_t>(ECHO);
    changed_ = tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent) == 0;
  }
  ~SilentInput() {
    if (changed_) tcsetattr(STDIN_FILENO, TCSAFLUSH, &before_);
  }
  SilentInput(const SilentInput&) = delete;
  SilentInput& operator=(const SilentInput&) = delete;

 private:
  termios before_{};
  bool changed_ = false;
};

}  // namespace

void Terminal::print(std::string_view text) {
  is_finished_ = false;
  if (!output_file_.empty()) {
    output_ += text;
    return;
  }
  if (!streams_.out.good()) return;
  errno = 0;
  streams_.out << text << std::flush;
  reader_is_gone_ = !streams_.out.good() && errno == EPIPE;
}

std::string Terminal::command(const std::vector<std::string>& words) const {
  std::string line = as_shell_word(streams_.program);
  for (const std::string& word : words) line += " " + as_shell_word(word);
  return line;
}

ledger::Result<void> Terminal::set_output_file(std::string path) {
  output_file_ = std::move(path);
  return output_file_.empty() ? ledger::Result<void>{} : check_writable(output_file_);
}

ledger::Result<void> Terminal::finish() {
  if (std::exchange(is_finished_, true)) return {};
  if (output_file_.empty()) {
    if (!streams_.out.good() && !reader_is_gone_)
      return error(Code::E_FILE, "cannot write to standard output");
    return {};
  }
  if (output_.empty()) return {};  // the command failed, and an older answer stays
  if (is_misnamed_text(output_file_, output_))
    complain(
        tr("warning: {} will contain plain text, because this command does not write that format. For JSON, "
           "add --json\n",
           output_file_));
  return write_text(output_file_, output_);
}

void Terminal::note(std::string_view line) {
  if (!style_.quiet) streams_.err << line << '\n' << std::flush;
}

void Terminal::complain(std::string_view text) { streams_.err << text << std::flush; }

std::string Terminal::coloured_out(std::string_view text, Colour colour) const {
  return style_.colour_out ? coloured(text, colour) : std::string(text);
}

std::string Terminal::coloured_err(std::string_view text, Colour colour) const {
  return style_.colour_err ? coloured(text, colour) : std::string(text);
}

std::string Terminal::mark(std::string_view sign, std::string_view word, Colour colour) const {
  return coloured_out(style_.ascii ? word : sign, colour);
}

ledger::Result<bool> Terminal::confirm(std::string_view shown, std::string_view question) {
  if (!style_.yes && has_person()) return ask_person(shown, question);
  note(shown);
  if (style_.yes) return true;
  return error(Code::E_USAGE,
               UserMessage("cannot ask \"{}\" without a terminal; use --yes to confirm", question));
}

std::optional<bool> Terminal::ask(std::string_view question, std::optional<bool> by_default) {
  constexpr int kTries = 3;  // what was pasted behind the command is no answer
  const std::string prompt =
      std::string(question) + (!by_default ? " [y/n] " : (*by_default ? " [Y/n] " : " [y/N] "));
  streams_.err << prompt << std::flush;
  std::string answer;
  for (int tries = 0; tries < kTries && std::getline(streams_.in, answer); ++tries) {
    if (answer.empty() && by_default) return by_default;
    if (answer == "y" || answer == "Y" || answer == "yes" || answer == "是") return true;
    if (answer == "n" || answer == "N" || answer == "no" || answer == "否") return false;
    streams_.err << tr("Answer y or n, not {}. ", quoted_text(answer)) << prompt << std::flush;
  }
  return std::nullopt;
}

bool Terminal::ask_person(std::string_view shown, std::string_view question) {
  complain(std::string(shown) + "\n");
  return ask(question, false).value_or(false);
}

bool Terminal::is_interactive() const {
  return has_person() && streams_.out_is_terminal && streams_.err_is_terminal && !style_.yes && !style_.quiet;
}

ledger::Result<bool> Terminal::recommend(std::string_view shown, std::string_view question) {
  complain(std::string(shown) + "\n");
  return require_answer(question, true);
}

ledger::Result<bool> Terminal::decide(std::string_view question) {
  return require_answer(question, std::nullopt);
}

ledger::Result<bool> Terminal::require_answer(std::string_view question, std::optional<bool> by_default) {
  if (const auto answer = ask(question, by_default)) return *answer;
  complain("\n");
  return error(Code::E_USAGE, "the question was not answered; run the command again and answer y or n");
}

ledger::Result<bool> Terminal::confirm_typed(std::string_view shown, std::string_view question) {
  if (has_person()) return confirm(shown, question);
  note(shown);
  return true;
}

ledger::Result<std::string> Terminal::ask_secret(std::string_view question) {
  if (!streams_.in_is_terminal) {
    return error(
        Code::E_USAGE,
        "cannot ask for a passphrase without a terminal; use --passphrase-file FILE, or - for stdin");
  }
  streams_.err << question << ": " << std::flush;
  std::string secret;
  {
    const SilentInput silent;
    std::getline(streams_.in, secret);
  }
  streams_.err << '\n' << std::flush;
  return secret;
}

ledger::Result<std::string> Terminal::read_stdin(std::size_t bytes_max) {
  return read_stream(streams_.in, "stdin", bytes_max);
}

void warn_if_flattened(Terminal& terminal, std::string_view option, std::string_view text) {
  if (text.find(typed_name(text)) == std::string_view::npos)
    terminal.complain(
        tr("{} Line breaks, tabs and wide or repeated spaces in {} were replaced with single spaces.\n",
           terminal.attention(), option));
}

}  // namespace circula::cli
