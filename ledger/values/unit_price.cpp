#include "ledger/values/unit_price.h"

#include <fmt/core.h>
#include <algorithm>
#include <charconv>
#include <cstdlib>

#include "ledger/values/amount_text.h"
#include "ledger/values/apportion.h"
#include "ledger/values/currency.h"

namespace circula::ledger {

std::string unit_price_text(std::int64_t micros, std::string_view currency) {
  std::string text = amount_text(std::abs(micros / kWholePpm), currency);
  std::string fraction = fmt::format("{:06}", std::abs(micros % kWholePpm));
  fraction.erase(fraction.find_last_not_of('0') + 1);
  if (!fraction.empty() && currency_decimals(currency).value_or(0) == 0) fraction.insert(0, 1, '.');
  text.insert(text.find(' '), fraction);
  return micros < 0 ? "-" + text : text;
}

Result<std::int64_t> parse_unit_price(std::string_view text, std::string_view currency) {
  constexpr std::size_t kMicroDigits = 6;
  const auto decimals = currency_decimals(currency);
  if (!decimals)
    return error(Code::E_CURRENCY,
                 UserMessage("expected an ISO 4217 code such as CNY, found \"{}\"", currency));
  const std::size_t places = *decimals + kMicroDigits;
  std::string digits(text);
  if (digits.ends_with(" " + std::string(currency))) digits.resize(digits.size() - currency.size() - 1);
  const std::size_t whole = std::min(digits.find('.'), digits.size());
  digits.erase(whole, 1);
  if (whole > 0 && digits.size() <= whole + places &&
      digits.find_first_not_of("0123456789") == std::string::npos) {
    digits.resize(whole + places, '0');
    std::int64_t micros = 0;
    if (std::from_chars(digits.data(), digits.data() + digits.size(), micros).ec == std::errc())
      return micros;
  }
  return error(
      Code::E_USAGE,
      UserMessage("expected a unit price in {} with at most {} decimal places, such as 0.0007, found \"{}\"",
                  currency, places, text));
}

}  // namespace circula::ledger
