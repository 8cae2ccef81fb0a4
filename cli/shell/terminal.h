// Where a command speaks: answers on stdout or in a file, everything else on stderr.
//
// Invariants: 1. stdout carries the answer and nothing else; 2. colour and questions only on a terminal;
// 3. a mark never stands alone: a word says the same; 4. no secret is echoed or written.
// Thread rule: one thread.
#pragma once

#include <istream>
#include <optional>
#include <ostream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "ledger/values/outcome.h"

namespace circula::cli {

struct Streams {
  std::istream& in;
  std::ostream& out;
  std::ostream& err;
  bool in_is_terminal = false;
  bool out_is_terminal = false;
  bool err_is_terminal = false;
  std::string program = "circula";  // as the user called it
  // Of the narrowest terminal among them. No more than usual also on a wide one: lines are read more easily,
  // and stay whole when the window gets narrower.
  static constexpr std::size_t kColumns = 80;
  std::size_t columns = kColumns;
};

struct TerminalStyle {
  bool colour_out = false;
  bool colour_err = false;
  bool ascii = false;  // "ok" and "FAIL" in place of marks
  bool quiet = false;
  bool yes = false;
};

enum class Colour : std::uint8_t { kRed, kGreen, kYellow, kBold };

class Terminal {
 public:
  explicit Terminal(Streams streams) : streams_(std::move(streams)) {}

  void set_style(TerminalStyle style) { style_ = style; }
  [[nodiscard]] const TerminalStyle& style() const { return style_; }

  // The answer. With a file set it goes there, whole, when finish() is called.
  void print(std::string_view text);
  // E_FILE when the file could not be written later.
  [[nodiscard]] ledger::Result<void> set_output_file(std::string path);
  // E_FILE, once, when the answer did not get out. A reader of a pipe that has had enough is no error.
  [[nodiscard]] ledger::Result<void> finish();
  [[nodiscard]] bool reader_is_gone() const { return reader_is_gone_; }

  // In which text that others wrote is folded.
  [[nodiscard]] std::size_t width() const { return streams_.columns; }
  // Whether a person reads standard error. Only then are errors folded: logs are searched for whole sentences.
  [[nodiscard]] bool is_watched() const { return streams_.err_is_terminal; }

  // A command of this program to paste into a shell as it stands.
  [[nodiscard]] std::string command(const std::vector<std::string>& words) const;

  // One line of progress or advice, unless quiet.
  void note(std::string_view line);
  // An error or warning, always.
  void complain(std::string_view text);

  // Marks with their colour, for lines that a word follows.
  [[nodiscard]] std::string good() const { return mark("✔", "ok  ", Colour::kGreen); }
  [[nodiscard]] std::string bad() const { return mark("✘", "FAIL", Colour::kRed); }
  [[nodiscard]] std::string attention() const { return mark("!", "!   ", Colour::kYellow); }
  [[nodiscard]] std::string coloured_out(std::string_view text, Colour colour) const;
  [[nodiscard]] std::string coloured_err(std::string_view text, Colour colour) const;

  // A question with yes or no about what is shown, also with --quiet. --yes answers it; without a terminal
  // nobody can: E_USAGE.
  [[nodiscard]] ledger::Result<bool> confirm(std::string_view shown, std::string_view question);
  // The same about what the command's own words have asked for: only a person at a terminal is asked again.
  [[nodiscard]] ledger::Result<bool> confirm_typed(std::string_view shown, std::string_view question);
  // Whether anybody is there to be asked.
  [[nodiscard]] bool has_person() const { return streams_.in_is_terminal; }
  // The same about what nobody can have agreed to beforehand, whatever --yes says. REQUIRES a person.
  [[nodiscard]] bool ask_person(std::string_view shown, std::string_view question);
  // Whether to ask optional questions: a person sees them, and has given neither --yes nor --quiet.
  [[nodiscard]] bool is_interactive() const;
  // A question whose default is yes. E_USAGE if it is not answered. REQUIRES a person.
  [[nodiscard]] ledger::Result<bool> recommend(std::string_view shown, std::string_view question);
  // The same without a default.
  [[nodiscard]] ledger::Result<bool> decide(std::string_view question);
  // Reads a line without echo. E_USAGE without a terminal.
  [[nodiscard]] ledger::Result<std::string> ask_secret(std::string_view question);
  // All of stdin, at most `bytes_max`.
  [[nodiscard]] ledger::Result<std::string> read_stdin(std::size_t bytes_max);

 private:
  [[nodiscard]] std::optional<bool> ask(std::string_view question, std::optional<bool> by_default);
  [[nodiscard]] ledger::Result<bool> require_answer(std::string_view question,
                                                    std::optional<bool> by_default);
  [[nodiscard]] std::string mark(std::string_view sign, std::string_view word, Colour colour) const;

  Streams streams_;
  TerminalStyle style_;
  std::string output_file_;
  std::string output_;
  bool reader_is_gone_ = false;
  bool is_finished_ = false;
};

// Warns if typed_name() changes more than the ends of an option's text.
void warn_if_flattened(Terminal& terminal, std::string_view option, std::string_view text);

}  // namespace circula::cli
