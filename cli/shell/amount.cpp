#include "cli/shell/amount.h"

#include <fmt/core.h>
#include <algorithm>

#include "crypto/encoding.h"
#include "ledger/values/currency.h"

namespace circula::cli {
namespace {

using ledger::Code;
using ledger::error;

constexpr std::size_t kGroup = 3;  // digits between two commas
constexpr std::uint64_t kExampleUnits = 1'250'000;
constexpr std::uint64_t kUnitsShown = 1'000'000'000'000;  // less is an example of its own

bool is_digits(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

// The digits of "9,000,000"; empty when the commas stand elsewhere than between groups of three.
std::string without_commas(std::string_view text) {
  std::string digits;
  for (bool first = true;; first = false) {
    const auto comma = text.find(',');
    const std::string_view group = text.substr(0, comma);
    if (!is_digits(group) || (first ? group.size() > kGroup : group.size() != kGroup)) return {};
    digits += group;
    if (comma == std::string_view::npos) return digits;
    text.remove_prefix(comma + 1);
  }
}

// Without leading zeros, as crypto::u64_from_decimal() wants it.
std::string_view shortest(std::string_view digits) {
  const auto first = digits.find_first_not_of('0');
  return first == std::string_view::npos ? std::string_view{} : digits.substr(first);
}

}  // namespace

ledger::Result<std::int64_t> parse_amount(std::string_view text, std::string_view currency,
                                          bool allows_zero) {
  const unsigned decimals = ledger::currency_decimals(currency).value_or(0);
  const auto refuse = [&](const std::string& why, std::uint64_t example_units = kExampleUnits) {
    auto example_minor = static_cast<std::int64_t>(example_units);
    for (unsigned digit = 0; digit < decimals; ++digit) example_minor *= 10;
    return error(Code::E_USAGE, fmt::format("invalid amount \"{}\": {}; write it as {} or {}", text, why,
                                            ledger::format_amount(example_minor, currency),
                                            amount_text(example_minor, currency)));
  };
  std::string_view number = text;
  if (const auto space = number.find(' '); space != std::string_view::npos) {
    if (number.substr(space + 1) != currency) return refuse(fmt::format("the currency must be {}", currency));
    number = number.substr(0, space);
  }
  const auto point = number.find('.');
  const std::string_view whole = number.substr(0, point);
  const std::string_view part =
      point == std::string_view::npos ? std::string_view{} : number.substr(point + 1);
  const bool has_commas = whole.find(',') != std::string_view::npos;
  std::string digits = has_commas ? without_commas(whole) : std::string(whole);
  if (!is_digits(digits) || (point != std::string_view::npos && !is_digits(part)))
    return refuse("not a number");
  if (point != std::string_view::npos && part.size() != decimals)
    return refuse(fmt::format("{} requires {} decimal places", currency, decimals));
  // In some countries "1,234" is a little more than one.
  if (has_commas && point == std::string_view::npos && decimals > 0) {
    const auto units = crypto::u64_from_decimal(shortest(digits));
    return refuse("the comma is ambiguous", units && *units < kUnitsShown ? *units : kExampleUnits);
  }
  digits += point == std::string_view::npos ? std::string(decimals, '0') : std::string(part);
  if (allows_zero && shortest(digits).empty()) return std::int64_t{0};
  const auto minor = crypto::u64_from_decimal(shortest(digits));
  if (!minor) return refuse(shortest(digits).empty() ? "it must be greater than 0" : "too large");
  if (*minor > static_cast<std::uint64_t>(INT64_MAX)) return refuse("too large");
  return static_cast<std::int64_t>(*minor);
}

}  // namespace circula::cli
