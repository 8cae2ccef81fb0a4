// Amounts as banks write them: 1,234.50, 1.234,50, (5.00), 5.00-, ¥5, 5.00 DR. Any other character is refused.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "readers/tables/table.h"

namespace circula::cli::tables {

class AmountParser {
 public:
  // `decimal_mark` is ".", ",", or empty to infer it from the observed cells.
  AmountParser(std::string currency, std::string decimal_mark);

  void observe(const Cell& cell);
  // Returns minor units, times 10^`exponent`. Throws Refusal.
  [[nodiscard]] std::int64_t parse(const Cell& cell, const Location& where, int exponent = 0) const;
  [[nodiscard]] const std::string& currency() const { return currency_; }

 private:
  // 0 if the text around the digits is not understood.
  [[nodiscard]] int sign_of(const std::string& prefix, const std::string& suffix) const;

  std::string currency_;
  std::string given_mark_;
  std::set<char> observed_marks_;
};

// Multiplies a decimal such as -0.025 by 10^`exponent`, exactly. The result has no needless zeros.
[[nodiscard]] std::string shifted_decimal(std::string_view decimal, int exponent);

// "1000" for "1,000.00". Any text other than a plain decimal is unchanged.
[[nodiscard]] std::string comparable_text(std::string text);

}  // namespace circula::cli::tables
