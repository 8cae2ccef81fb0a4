#include "cli/statements/statement_period.h"

#include <algorithm>

#include "cli/display/statement_sheet.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

using ledger::Period;

Error misread(std::string_view option, std::string_view expected, const std::string& found) {
  return error(Code::E_USAGE, UserMessage("--{} must be {}, not \"{}\"", option, expected, found));
}

// "Last-Month" of --month as "last".
std::string plain_word(std::string text, std::string_view unit) {
  std::ranges::transform(text, text.begin(), [](char c) {
    if (c == '-' || c == '_') return ' ';
    return 'A' <= c && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  const std::string behind = " " + std::string(unit);
  if (text.ends_with(behind)) text.resize(text.size() - behind.size());
  return text;
}

Period quarter_at(ledger::Seconds time) {
  const unsigned month = ledger::civil_date(ledger::day_of(time)).month;
  return quarter_of(ledger::year_key(time), (month + 2) / 3);
}

std::optional<Period> parse_quarter(const std::string& text) {
  // "2023-Q2"
  const bool is_one = text.size() == 7 && text[4] == '-' && (text[5] == 'Q' || text[5] == 'q') &&
                      '1' <= text[6] && text[6] <= '4' && ledger::parse_period(text.substr(0, 4));
  if (!is_one) return std::nullopt;
  return quarter_of(text.substr(0, 4), static_cast<unsigned>(text[6] - '0'));
}

struct PeriodUnit {
  std::string_view option;
  std::string_view expected;
  Period (*containing)(ledger::Seconds time);
  std::optional<Period> (*parse)(const std::string& text);
};

std::optional<Period> parse_any(const std::string& text) {
  const auto period = ledger::parse_period(text);
  return period ? std::optional(*period) : std::nullopt;
}

constexpr PeriodUnit kPeriodUnits[] = {
    {"month", "a month (2023-05), a day (2023-05-01), a year (2023), \"last\" or \"this\"",
     [](ledger::Seconds time) { return *ledger::parse_period(ledger::month_key(time)); }, &parse_any},
    {"quarter", "a quarter (2023-Q2), \"last\" or \"this\"", &quarter_at, &parse_quarter},
    {"year", "a year (2023), \"last\" or \"this\"",
     [](ledger::Seconds time) { return *ledger::parse_period(ledger::year_key(time)); },
     [](const std::string& text) { return text.size() == 4 ? parse_any(text) : std::nullopt; }},
};

Result<Period> whole_unit(const Arguments& arguments, const PeriodUnit& unit, const AskNow& now) {
  const std::string text = arguments.text(unit.option);
  const std::string word = plain_word(text, unit.option);
  if (word != "this" && word != "last") {
    const auto period = unit.parse(text);
    return period ? Result<Period>(*period) : misread(unit.option, unit.expected, text);
  }
  CIRCULA_TRY(const auto time, now());
  const Period current = unit.containing(time);
  return word == "this" ? current : unit.containing(current.from - 1);
}

// The beginning of the day, month or year that an option names, or its end; or a moment.
Result<ledger::Seconds> period_bound(const Arguments& arguments, std::string_view option, bool is_end) {
  const std::string text = arguments.text(option);
  if (const auto period = ledger::parse_period(text)) return is_end ? period->to : period->from;
  const auto time = ledger::parse_time(text);
  if (time) return *time;
  return misread(option, "a day (2023-05-01), a month (2023-05) or a time (2023-05-01T08:00:00+08:00)", text);
}

Result<Period> from_to(const Arguments& arguments, const AskNow& now) {
  if (!arguments.has("from")) return error(Code::E_USAGE, "--to requires --from");
  CIRCULA_TRY(const auto from, period_bound(arguments, "from", false));
  if (arguments.has("to")) {
    CIRCULA_TRY(const auto to, period_bound(arguments, "to", true));
    return Period{from, to};
  }
  CIRCULA_TRY(const auto time, now());
  return Period{from, ledger::start_of_day(ledger::day_of(time) + 1)};
}

}  // namespace

Result<std::optional<Period>> statement_period(const Arguments& arguments, const AskNow& now) {
  CIRCULA_TRY(at_most_one(arguments, {"--month", "--quarter", "--year", "--from"}));
  CIRCULA_TRY(at_most_one(arguments, {"--month", "--quarter", "--year", "--to"}));
  Result<Period> period = Period{};
  if (arguments.has("from") || arguments.has("to")) {
    period = from_to(arguments, now);
  } else {
    const auto* unit =
        std::ranges::find_if(kPeriodUnits, [&](const PeriodUnit& row) { return arguments.has(row.option); });
    if (unit == std::end(kPeriodUnits)) return std::optional<Period>();
    period = whole_unit(arguments, *unit, now);
  }
  if (!period) return period.error();
  period->from = std::max<ledger::Seconds>(period->from, 0);  // no ledger is older than 1970
  if (period->to <= period->from)
    return error(Code::E_USAGE,
                 UserMessage("the period must end after its start, {}", ledger::format_time(period->from)));
  return std::optional(*period);
}

}  // namespace circula::cli
