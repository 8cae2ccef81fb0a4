// Text that somebody else wrote, for a terminal: nothing in it can pass for a row, a field or a blank of the
// program's own.
//
//   "Bus \"GPS\""            quotes and backslashes inside have a backslash before them
//   \{61 blanks}             two blanks or more in a row, of whatever kind
//   \u{200B}                 a code point that is not seen, or that moves the cursor
//
// What does not fit its row goes on in the next one behind a `+`, which no row of the program begins with.
// Every row of quoted text ends with a quote, so that a terminal that folds it once more, because it got
// narrower, shows no whole row of the text alone.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace circula::cli {

// In quotes, on one line: for names in lists.
[[nodiscard]] std::string quoted_text(std::string_view text);

// A code such as "CNY" or "path.to-3" as it stands; in quotes when it is anything else.
[[nodiscard]] std::string code_text(std::string_view text);

// Without quotes: for sentences of the program that may repeat such a text, as errors do.
[[nodiscard]] std::string shown_sentence(std::string_view text);

// Where text stands: its first row begins at `column`, the others at `margin`; rows end before `width`.
struct Place {
  std::size_t column = 0;
  std::size_t margin = 0;
  std::size_t width = 80;
};
[[nodiscard]] std::string quoted_rows(std::string_view text, const Place& place);
[[nodiscard]] std::string sentence_rows(std::string_view text, const Place& place);
// The same of advice: a command to paste, such as `circula submit --resume`, is never torn apart.
[[nodiscard]] std::string advice_rows(std::string_view text, const Place& place);

}  // namespace circula::cli
