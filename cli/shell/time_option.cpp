#include "cli/shell/time_option.h"

#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Error usage(std::string_view option, std::string_view expected, const std::string& found) {
  return error(Code::E_USAGE, UserMessage("invalid --{} \"{}\"; expected {}", option, found, expected));
}

constexpr std::string_view kTime = "a date (2023-05-01) or a time (2023-05-01T08:00:00+08:00)";
constexpr std::string_view kPoint =
    "a block height (74), a date (2023-05-01), a month (2023-05) or a time (2023-05-01T08:00:00+08:00)";

}  // namespace

Result<ledger::Seconds> time_option(const Arguments& arguments, std::string_view option) {
  if (!arguments.has(option)) return ledger::Seconds{0};
  const std::string text = arguments.text(option);
  auto time = ledger::parse_time(text);
  if (!time) return usage(option, kTime, text);
  return *time;
}

Result<void> check_time_options(const Arguments& arguments, std::initializer_list<std::string_view> options) {
  for (const std::string_view option : options) {
    CIRCULA_TRY(time_option(arguments, option));
  }
  return {};
}

Result<DayRange> parse_days(const std::string& text) {
  const auto slash = text.find('/');
  const auto first = ledger::parse_date(text.substr(0, slash));
  const auto last = slash == std::string::npos ? first : ledger::parse_date(text.substr(slash + 1));
  if (!first || !last) {
    return error(Code::E_USAGE, UserMessage("invalid date \"{}\"; use dates (2027-10-01) or ranges "
                                            "(2027-10-01/2027-10-07), separated by commas",
                                            text));
  }
  if (*last < *first) return error(Code::E_USAGE, UserMessage("{} ends before it begins", text));
  return DayRange{*first, *last};
}

Result<std::string> point_option(const Arguments& arguments, std::string_view option) {
  constexpr std::string_view kHeight = "height:";
  constexpr std::size_t kMonthCharacters = 7;
  std::string text = arguments.text(option);
  if (const auto number = crypto::u64_from_decimal(text); number && *number >= 1970 && *number < 2100)
    return error(Code::E_USAGE,
                 UserMessage("--{} {} could be a year or a block height; write {}-12 or height:{}", option,
                             text, text, text));
  if (crypto::u64_from_decimal(text)) return std::string(kHeight) + text;
  if (text.starts_with(kHeight) && crypto::u64_from_decimal(std::string_view(text).substr(kHeight.size())))
    return text;
  const bool good = text.size() == kMonthCharacters ? ledger::parse_period(text).has_value()
                                                    : ledger::parse_time(text).has_value();
  if (!good) return usage(option, kPoint, text);
  return text;
}

Result<PointBound> bound_option(const Arguments& arguments, std::string_view option) {
  CIRCULA_TRY(auto point, point_option(arguments, option));
  return PointBound{std::move(point)};
}

Result<PointBound> as_of_option(const Arguments& arguments) {
  CIRCULA_TRY(auto point, point_option(arguments, "as-of"));
  const auto period = ledger::parse_period(point);
  if (period) return PointBound{ledger::format_time(period->to)};
  return PointBound{std::move(point), true};
}

}  // namespace circula::cli
