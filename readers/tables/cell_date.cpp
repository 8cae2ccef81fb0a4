#include "readers/tables/cell_date.h"

#include <algorithm>

#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

constexpr int kMinutesPerDay = 24 * 60;
constexpr int kLedgerOffsetMinutes = ledger::kUtc8OffsetSeconds / 60;

struct Timestamp {
  std::string date;
  int minute = -1;  // of the day; -1 without a time
  bool is_utc = false;
};

Timestamp split_time(const Cell& cell) {
  std::string text = normalized(cell.text);
  const auto parts = captures("date_time", text);
  if (parts.empty() || std::stoi(parts[1]) > 24) return {std::move(text)};
  int hour = std::stoi(parts[1]);
  if (!parts[3].empty()) hour = hour % 12 + (parts[3] == "PM" ? 12 : 0);
  return {parts[0], hour * 60 + std::stoi(parts[2]), !parts[4].empty()};
}

// Year, month and day of the forms whose order is certain; empty for any other text.
std::vector<std::string> unambiguous_fields(const std::string& date) {
  for (const char* pattern : {"date_year_first", "date_compact"}) {
    if (auto parts = captures(pattern, date); !parts.empty()) return parts;
  }
  if (const auto parts = captures("date_day_name", date); !parts.empty())
    return {parts[2], find_word("months", parts[1]).meaning, parts[0]};
  if (const auto parts = captures("date_name_day", date); !parts.empty())
    return {parts[2], find_word("months", parts[0]).meaning, parts[1]};
  return {};
}

bool is_serial_date(const Cell& cell) { return cell.is_number && matches("date_serial", cell.text); }

}  // namespace

bool looks_like_date(const Cell& cell) {
  const std::string date = split_time(cell).date;
  return is_serial_date(cell) || !unambiguous_fields(date).empty() || matches("date_numeric", date);
}

DateParser::DateParser(std::string order, bool has_1904_dates)
    : given_order_(std::move(order)), has_1904_dates_(has_1904_dates) {}

void DateParser::observe(const Cell& cell) {
  const auto parts = captures("date_numeric", split_time(cell).date);
  if (parts.empty() || parts[3].size() != 4) return;
  if (std::stoi(parts[2]) > 12) {
    observed_orders_.insert("mdy");
  } else if (std::stoi(parts[0]) > 12 || parts[1] == ".") {
    observed_orders_.insert("dmy");
  }
}

Day DateParser::written_day(const Cell& cell, const Location& where) const {
  const auto refusal = [&](std::string_view problem) {
    return Refusal(where.is_entry ? "camt_value" : problem, where, excerpt(cell.text));
  };
  if (is_serial_date(cell)) {
    const auto epoch = has_1904_dates_ ? ledger::CivilDate{1904, 1, 1} : ledger::CivilDate{1899, 12, 30};
    return ledger::day_number(epoch) + std::stoi(cell.text);
  }
  const std::string date = split_time(cell).date;
  std::vector<std::string> fields = unambiguous_fields(date);
  if (const auto parts = captures("date_numeric", date); !parts.empty()) {
    std::string order = given_order_;
    if (order.empty() && parts[3].size() == 4) {
      if (observed_orders_.size() == 1) order = *observed_orders_.begin();
      if (std::stoi(parts[0]) == std::stoi(parts[2])) order = "dmy";
    }
    if (order.empty()) throw refusal("date_order");
    const std::vector<std::string> numbers{parts[0], parts[2], parts[3]};
    fields = {numbers[order.find('y')], numbers[order.find('m')], numbers[order.find('d')]};
  }
  if (fields.empty() || fields[1].empty()) throw refusal("date");
  const ledger::CivilDate civil{std::stoi(fields[0]) + (fields[0].size() == 2 ? 2000 : 0),
                                static_cast<std::uint32_t>(std::stoi(fields[1])),
                                static_cast<std::uint32_t>(std::stoi(fields[2]))};
  if (civil.year < 1970 || civil.year > 2999 || !ledger::is_valid(civil)) throw refusal("date");
  return ledger::day_number(civil);
}

Day DateParser::parse(const Cell& cell, const Location& where) const {
  const Timestamp time = split_time(cell);
  return written_day(cell, where) + (time.is_utc ? (time.minute + kLedgerOffsetMinutes) / kMinutesPerDay : 0);
}

DayRange DateParser::parse_period(const Cell& from, const Cell& to, const Location& where) const {
  const Timestamp end = split_time(to);
  // Both 00:00Z and 16:00Z end a day: the first in UTC, the second at UTC+8. Neither adds a day.
  const Day first = parse(from, where), last = written_day(to, where);
  return {first, std::max(first, end.minute == 0 ? last - 1 : last)};
}

}  // namespace circula::cli::tables
