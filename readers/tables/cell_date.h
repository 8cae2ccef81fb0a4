// Dates as banks write them. A date is taken as written, except that a UTC timestamp is converted to UTC+8.
#pragma once

#include <set>
#include <string>

#include "ledger/values/calendar.h"
#include "readers/tables/table.h"

namespace circula::cli::tables {

using Day = ledger::DayNumber;

struct DayRange {
  Day first = 0;
  Day last = 0;  // inclusive

  [[nodiscard]] bool contains(Day day) const { return first <= day && day <= last; }
};

// Whether the cell has the shape of a date, valid or not.
[[nodiscard]] bool looks_like_date(const Cell& cell);

class DateParser {
 public:
  // `order` is "dmy", "mdy", "ymd", or empty to infer it from the observed cells.
  explicit DateParser(std::string order = {}, bool has_1904_dates = false);

  void observe(const Cell& cell);
  // These throw Refusal.
  [[nodiscard]] Day parse(const Cell& cell, const Location& where) const;
  // A period that ends at 00:00 does not include that day.
  [[nodiscard]] DayRange parse_period(const Cell& from, const Cell& to, const Location& where) const;

 private:
  [[nodiscard]] Day written_day(const Cell& cell, const Location& where) const;

  std::string given_order_;
  std::set<std::string> observed_orders_;
  bool has_1904_dates_;
};

}  // namespace circula::cli::tables
