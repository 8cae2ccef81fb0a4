// Amounts as banks write them: 1,234.50, 1.234,50, (5.00), 5.00-, ¥5, 5.00 DR. Any other character is refused.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "cli/tables/table.h"

namespace circula::cli::tables {

class AmountParser {
 public:
  // `decimal_mark` is ".", ",", or empty to infer it from the observed cells.
  AmountParser(std::string currency, std::string decimal_mark);

  void observe(const Cell& cell);
  // Returns minor units. Throws Refusal.
  [[nodiscard]] std::int64_t parse(const Cell& cell, const Location& where) const;

 private:
  // 0 if the text around the digits is not understood.
  [[nodiscard]] int sign_of(const std::string& prefix, const std::string& suffix) const;

  std::string currency_;
  std::string given_mark_;
  std::set<char> observed_marks_;
};

}  // namespace circula::cli::tables
