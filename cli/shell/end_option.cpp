#include "cli/shell/end_option.h"

namespace circula::cli {

std::optional<ledger::Seconds> end_after(std::string_view last) {
  // A number alone could be a block height.
  if (const auto period = ledger::parse_period(last); period && last.find('-') != std::string_view::npos)
    return period->to;
  const auto time = ledger::parse_time(last);
  return time ? std::optional(*time) : std::nullopt;
}

Result<Arguments> with_exclusive_end(Arguments arguments, std::string_view name) {
  if (!arguments.has(kThrough.substr(2))) return arguments;
  const std::string last = arguments.text(kThrough.substr(2));
  const auto end = end_after(last);
  if (!end)
    return error(Code::E_USAGE, UserMessage("invalid --through \"{}\"; expected a day (2023-05-31), a month "
                                            "(2023-05) or a time (2023-05-31T18:00:00+08:00)",
                                            last));
  arguments.set(std::string(name), {ledger::format_time(*end)});
  return arguments;
}

}  // namespace circula::cli
