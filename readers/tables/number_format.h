// Interprets a workbook's number format code (ECMA-376, part 1, 18.8.31) as far as it affects what a value means.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "readers/tables/table.h"

namespace circula::cli::tables {

class FormatCode {
 public:
  // REQUIRES valid UTF-8.
  explicit FormatCode(const std::string& code);

  // These return the value of Cell::format.
  [[nodiscard]] std::shared_ptr<const NumberFormat> for_number(double value) const;
  [[nodiscard]] std::shared_ptr<const NumberFormat> for_text() const { return text_; }

 private:
  struct Case {
    std::string relation;  // of the value to `bound`: any of <, = and >
    double bound = 0;
    std::shared_ptr<const NumberFormat> positive, negative, zero;
  };

  std::vector<Case> cases_;
  std::shared_ptr<const NumberFormat> text_;
};

// For a number with a date format: 1951-01-01, a time of day such as 08:30:00, or a duration such as 36:00:00. Empty if
// the number is outside the calendar.
[[nodiscard]] std::string date_text(const Cell& cell, bool has_1904_dates);

}  // namespace circula::cli::tables
