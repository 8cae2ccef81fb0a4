#include "readers/logs/log_time.h"

#include <fmt/core.h>
#include <ctime>

#include "client/text/quoted_text.h"
#include "readers/logs/log_text.h"

namespace circula::cli {
namespace {

std::optional<ledger::Seconds> logged_offset(std::string_view text) {
  if (text.starts_with("UTC") || text.starts_with("GMT")) text.remove_prefix(3);
  if (text.empty() || text == "Z") return 0;
  if (text[0] != '+' && text[0] != '-') return std::nullopt;
  const std::string_view digits = text.substr(1);
  const bool has_minutes = digits.size() == 4 || (digits.size() == 5 && digits[2] == ':');
  const auto hours = logged_number(has_minutes ? digits.substr(0, 2) : digits);
  const auto minutes = logged_number(has_minutes ? digits.substr(digits.size() - 2) : "0");
  if (!hours || !minutes || *hours > 23 || *minutes > 59) return std::nullopt;
  return static_cast<ledger::Seconds>(*hours * 3600 + *minutes * 60) * (text[0] == '-' ? -1 : 1);
}

// Removes the date and the time of day from the text, and reads them as UTC.
std::optional<ledger::Seconds> cut_logged_clock(std::string_view& text) {
  constexpr std::string_view kMonths = "JanFebMarAprMayJunJulAugSepOctNovDec";
  const bool names_month = text.size() > 2 && text[2] == '/';
  const std::size_t clock = names_month ? 12 : 11;
  if (text.size() < clock + 8) return std::nullopt;
  char standard[] = "YYYY-MM-DDTHH:MM:SSZ";
  if (names_month) {
    const std::size_t name = kMonths.find(text.substr(3, 3));
    if (name == std::string_view::npos || name % 3 != 0) return std::nullopt;
    const std::size_t month = name / 3 + 1;
    text.copy(&standard[0], 4, 7);
    standard[5] = static_cast<char>('0' + month / 10);
    standard[6] = static_cast<char>('0' + month % 10);
  } else {
    text.copy(&standard[0], 4, 0);
    text.copy(&standard[5], 2, 5);
  }
  text.copy(&standard[8], 2, names_month ? 0 : 8);
  text.copy(&standard[11], 8, clock);
  text.remove_prefix(std::min(text.size(), text.find_first_not_of("0123456789., ", clock + 8)));
  const auto time = ledger::parse_time(standard);
  return time ? std::optional(*time) : std::nullopt;
}

// 2026031010 is an hour of 2026, or a Unix time in 2034. Until then, it cannot be the latter.
bool is_compact_hour(std::string_view digits, ledger::Seconds as_unix_time) {
  return digits.size() == 10 && digits.starts_with('2') && as_unix_time > std::time(nullptr) &&
         ledger::parse_time(fmt::format("{}-{}-{}T{}:00:00Z", digits.substr(0, 4), digits.substr(4, 2),
                                        digits.substr(6, 2), digits.substr(8)));
}

}  // namespace

Result<ledger::Seconds> parse_time_zone(std::string_view text) {
  if (const auto offset = logged_offset(text); offset && !text.empty()) return *offset;
  return error(Code::E_USAGE,
               UserMessage("--time-zone must be UTC or an offset such as +08:00, not {}", quoted_text(text)));
}

Result<ledger::Seconds> parse_log_time(std::string_view text, std::optional<ledger::Seconds> zone) {
  constexpr std::size_t kQuotedMax = 40;
  if (const std::string_view whole = text.substr(0, text.find('.'));
      whole.size() >= 10 && whole.size() % 3 == 1 && logged_number(whole)) {
    const auto time = static_cast<ledger::Seconds>(logged_number(whole.substr(0, 10)).value_or(0));
    if (!is_compact_hour(whole, time)) return time;
    return error(
        Code::E_FORMAT,
        UserMessage(
            "{} is a date and an hour, not a Unix time; choose a field with the full time with --time-field",
            quoted_text(whole)));
  }
  std::string_view rest = text;
  const auto clock = cut_logged_clock(rest);
  // An abbreviation such as CST is ambiguous, and so is no offset.
  const std::string_view suffix = cut_log_text(rest, ' ');
  const auto written = suffix.empty() ? std::nullopt : logged_offset(suffix);
  const bool is_local = suffix.empty() || (suffix.size() >= 3 && suffix.ends_with('T'));
  if (!clock || !(written || is_local))
    return error(Code::E_FORMAT,
                 UserMessage("{} is not a date and time; specify the field with --time-field or --log-format",
                             quoted_text(text.substr(0, kQuotedMax))));

  if (const auto offset = written ? written : zone) return *clock - *offset;
  return error(Code::E_FORMAT,
               UserMessage("the time {} has no UTC offset; specify the gateway's, as in --time-zone +08:00",
                           quoted_text(text.substr(0, kQuotedMax))),
               "time-zone");
}

}  // namespace circula::cli
