#include "cli/shell/end_option.h"

#include "cli/shell/shell.h"
#include "client/text/language.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

// A number alone could be a block height.
std::optional<ledger::Period> day_or_month(std::string_view text) {
  const auto period = ledger::parse_period(text);
  return period && text.find('-') != std::string_view::npos ? std::optional(*period) : std::nullopt;
}

}  // namespace

std::optional<ledger::Seconds> end_after(std::string_view last) {
  if (const auto period = day_or_month(last)) return period->to;
  const auto time = ledger::parse_time(last);
  return time ? std::optional(*time) : std::nullopt;
}

Result<Arguments> with_exclusive_end(Arguments arguments, std::string_view exclusive) {
  CIRCULA_TRY(at_most_one(arguments, {kThrough, exclusive}));
  if (!arguments.has(kThrough.substr(2))) return arguments;
  const std::string last = arguments.text(kThrough.substr(2));
  const auto end = end_after(last);
  if (!end)
    return error(Code::E_USAGE, UserMessage("invalid --through \"{}\"; expected a day (2023-05-31), a month "
                                            "(2023-05) or a time (2023-05-31T18:00:00+08:00)",
                                            last));
  arguments.set(std::string(exclusive.substr(2)), {ledger::format_time(*end)});
  return arguments;
}

void note_last_day(Shell& shell, const Arguments& typed, std::string_view exclusive) {
  const std::string text = typed.text(exclusive.substr(2));
  if (const auto excluded = day_or_month(text))
    note_spelling(shell, tr("{} {} is exclusive: the last day covered is {}. To include {}, use --through.",
                            exclusive, text, ledger::day_key(excluded->from - 1), text));
}

void note_spelling(Shell& shell, const std::string& sentence) {
  if (!shell.json()) shell.terminal().complain(shell.terminal().attention() + " " + sentence + "\n");
}

}  // namespace circula::cli
