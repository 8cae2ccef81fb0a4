#include "client/text/amount.h"

#include <fmt/core.h>
#include <algorithm>

#include "crypto/encoding.h"
#include "ledger/values/currency.h"

namespace circula::cli {
namespace {

using ledger::Code;
using ledger::error;

constexpr std::size_t kGroup = 3;  // digits between two commas

bool is_digits(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

// The digits of "9,000,000"; empty when the commas stand elsewhere than between groups of three.
std::string without_commas(std::string_view text) {
  std::string digits;
  for (bool first = true;; first = false) {
    const auto comma = text.find(',');
    const std::string_view group = text.substr(0, comma);
    if (!is_digits(group) || (first ? group.size() > kGroup || group.front() == '0' : group.size() != kGroup))
      return {};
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

ledger::Result<std::int64_t> parse_amount(std::string_view text, std::string_view currency, bool allows_zero,
                                          std::optional<unsigned> added_decimals) {
  const auto known_decimals = added_decimals ? added_decimals : ledger::currency_decimals(currency);
  if (!known_decimals)
    return error(Code::E_CURRENCY,
                 UserMessage("expected an ISO 4217 code such as CNY, found \"{}\"", currency));
  const unsigned decimals = *known_decimals;
  const auto refuse = [&](const UserMessage& why) {
    const std::string zeros = decimals == 0 ? "" : "." + std::string(decimals, '0');
    return error(Code::E_USAGE, UserMessage("invalid amount \"{}\": {}; write it like 12500 or {}", text, why,
                                            fmt::format("12,500{} {}", zeros, currency)));
  };
  const auto refuse_size = [&](const UserMessage& why) {
    return error(Code::E_USAGE, UserMessage("invalid amount \"{}\": {}", text, why));
  };
  std::string_view number = text;
  if (const auto space = number.find(' '); space != std::string_view::npos) {
    const std::string_view code = number.substr(space + 1);
    if (code.find_first_of("0123456789") != std::string_view::npos) return refuse("not a number");
    if (code != currency) return refuse(UserMessage("the currency must be {}", currency));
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
  if (part.size() > decimals) return refuse(UserMessage("{} has {} decimal places", currency, decimals));
  if (decimals >= kGroup && point == std::string_view::npos && std::ranges::count(whole, ',') == 1)
    return refuse("the comma could be a decimal point");
  digits += std::string(part) + std::string(decimals - part.size(), '0');
  if (shortest(digits).empty())
    return allows_zero ? ledger::Result<std::int64_t>(0) : refuse_size("it must be greater than 0");
  const auto minor = crypto::u64_from_decimal(shortest(digits));
  if (!minor || *minor > static_cast<std::uint64_t>(INT64_MAX)) return refuse_size("too large");
  return static_cast<std::int64_t>(*minor);
}

}  // namespace circula::cli
