// Units such as 万元, USD '000, 元/千次, per 1,000 calls and 万次.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace circula::cli::tables {

// `counted` and `per` are the vocabulary's "measures".
struct Unit {
  std::string currency = {};         // a code, or a symbol that several currencies share
  std::optional<int> exponent = {};  // of ten: 4 for 万元 and 0 for 元. CNY alone leaves it open
  std::string counted = {};          // "call" for 万次
  std::string per = {};              // "call" for 元/千次
  int per_exponent = 0;

  bool operator==(const Unit&) const = default;
};

// Empty unless every word is understood. Words such as "Unit:" and "(required)" are understood, but add nothing.
[[nodiscard]] std::optional<Unit> parse_unit(std::string_view text);

// Whether a normalized() text may state a scale or a pricing unit.
[[nodiscard]] bool hints_at_unit(std::string_view text);

struct HeadingParts {
  std::string name;
  std::string note = {};     // "USD" in "Amount (USD)" and "Amount in USD"
  bool is_negative = false;  // as in "支出金额(-元)"
};
// The parts are normalized().
[[nodiscard]] HeadingParts split_heading(std::string_view heading);

}  // namespace circula::cli::tables
