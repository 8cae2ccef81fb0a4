#include "ledger/values/currency.h"

#include <algorithm>
#include <iterator>

#include "ledger/values/feature.h"
#include "ledger/values/rule_fault.h"

namespace circula::ledger {
namespace {

struct Currency {
  std::string_view code;
  unsigned decimals;
  std::optional<Feature> added = {};
  std::optional<Feature> withdrawn = {};
};
// clang-format off
constexpr Currency kCurrencies[] = {
    {"AED", 2}, {"AFN", 2}, {"ALL", 2}, {"AMD", 2}, {"AOA", 2}, {"ARS", 2}, {"AUD", 2}, {"AWG", 2},
    {"AZN", 2}, {"BAM", 2}, {"BBD", 2}, {"BDT", 2}, {"BHD", 3}, {"BIF", 0}, {"BMD", 2}, {"BND", 2},
    {"BOB", 2}, {"BOV", 2}, {"BRL", 2}, {"BSD", 2}, {"BTN", 2}, {"BWP", 2}, {"BYN", 2}, {"BZD", 2},
    {"CAD", 2}, {"CDF", 2}, {"CHE", 2}, {"CHF", 2}, {"CHW", 2}, {"CLF", 4}, {"CLP", 0}, {"CNY", 2},
    {"COP", 2}, {"COU", 2}, {"CRC", 2}, {"CUP", 2}, {"CVE", 2}, {"CZK", 2}, {"DJF", 0}, {"DKK", 2},
    {"DOP", 2}, {"DZD", 2}, {"EGP", 2}, {"ERN", 2}, {"ETB", 2}, {"EUR", 2}, {"FJD", 2}, {"FKP", 2},
    {"GBP", 2}, {"GEL", 2}, {"GHS", 2}, {"GIP", 2}, {"GMD", 2}, {"GNF", 0}, {"GTQ", 2}, {"GYD", 2},
    {"HKD", 2}, {"HNL", 2}, {"HTG", 2}, {"HUF", 2}, {"IDR", 2}, {"ILS", 2}, {"INR", 2}, {"IQD", 3},
    {"IRR", 2}, {"ISK", 0}, {"JMD", 2}, {"JOD", 3}, {"JPY", 0}, {"KES", 2}, {"KGS", 2}, {"KHR", 2},
    {"KMF", 0}, {"KPW", 2}, {"KRW", 0}, {"KWD", 3}, {"KYD", 2}, {"KZT", 2}, {"LAK", 2}, {"LBP", 2},
    {"LKR", 2}, {"LRD", 2}, {"LSL", 2}, {"LYD", 3}, {"MAD", 2}, {"MDL", 2}, {"MGA", 2}, {"MKD", 2},
    {"MMK", 2}, {"MNT", 2}, {"MOP", 2}, {"MRU", 2}, {"MUR", 2}, {"MVR", 2}, {"MWK", 2}, {"MXN", 2},
    {"MXV", 2}, {"MYR", 2}, {"MZN", 2}, {"NAD", 2}, {"NGN", 2}, {"NIO", 2}, {"NOK", 2}, {"NPR", 2},
    {"NZD", 2}, {"OMR", 3}, {"PAB", 2}, {"PEN", 2}, {"PGK", 2}, {"PHP", 2}, {"PKR", 2}, {"PLN", 2},
    {"PYG", 0}, {"QAR", 2}, {"RON", 2}, {"RSD", 2}, {"RUB", 2}, {"RWF", 0}, {"SAR", 2}, {"SBD", 2},
    {"SCR", 2}, {"SDG", 2}, {"SEK", 2}, {"SGD", 2}, {"SHP", 2}, {"SLE", 2}, {"SOS", 2}, {"SRD", 2},
    {"SSP", 2}, {"STN", 2}, {"SVC", 2}, {"SYP", 2}, {"SZL", 2}, {"THB", 2}, {"TJS", 2}, {"TMT", 2},
    {"TND", 3}, {"TOP", 2}, {"TRY", 2}, {"TTD", 2}, {"TWD", 2}, {"TZS", 2}, {"UAH", 2}, {"UGX", 0},
    {"USD", 2}, {"USN", 2}, {"UYI", 0}, {"UYU", 2}, {"UYW", 4}, {"UZS", 2}, {"VED", 2}, {"VES", 2},
    {"VND", 0}, {"VUV", 0}, {"WST", 2}, {"XAF", 0}, {"XCD", 2}, {"XOF", 0}, {"XPF", 0}, {"YER", 2},
    {"ZAR", 2}, {"ZMW", 2},
    {"XAD", 2, Feature::kCurrencies2026},
    {"XCG", 2, Feature::kCurrencies2026},
    {"ZWG", 2, Feature::kCurrencies2026},
    {"ANG", 2, {}, Feature::kCurrencies2026},
    {"BGN", 2, {}, Feature::kCurrencies2026},
    {"ZWL", 2, {}, Feature::kCurrencies2026},
};
// clang-format on

const Currency* find_currency(std::string_view code) {
  const auto* found = std::ranges::find(kCurrencies, code, &Currency::code);
  return found == std::end(kCurrencies) ? nullptr : found;
}

std::string with_decimals(std::string digits, unsigned decimals) {
  if (decimals == 0) return digits;
  if (digits.size() <= decimals) digits.insert(0, decimals + 1 - digits.size(), '0');
  digits.insert(digits.size() - decimals, 1, '.');
  return digits;
}

// The absolute value, also of the smallest number.
std::string magnitude(std::int64_t number) {
  const auto bits = static_cast<std::uint64_t>(number);
  return std::to_string(number < 0 ? 0 - bits : bits);
}

}  // namespace

std::optional<unsigned> currency_decimals(std::string_view currency) {
  const Currency* found = find_currency(currency);
  return found == nullptr ? std::nullopt : std::optional(found->decimals);
}

Result<void> check_currency(std::uint32_t rules, std::string_view currency, std::string_view field) {
  const Currency* found = find_currency(currency);
  if (found != nullptr && (!found->added || has_feature(rules, *found->added))) return {};
  return error(Code::E_CURRENCY, UserMessage("expected an ISO 4217 code such as CNY, found \"{}\"", currency),
               std::string(field));
}

Result<void> check_current_currency(std::uint32_t rules, std::string_view currency, std::string_view field) {
  if (auto known = check_currency(rules, currency, field); !known) return known;
  const auto withdrawn = must(find_currency(currency)).withdrawn;
  if (!withdrawn || !has_feature(rules, *withdrawn)) return {};
  return error(
      Code::E_CURRENCY,
      UserMessage("{} has been withdrawn from ISO 4217 and cannot be used for new business", currency),
      std::string(field));
}

std::string format_amount(std::int64_t amount_minor, std::string_view currency) {
  const auto decimals = currency_decimals(currency);
  const std::string digits = magnitude(amount_minor);
  const std::string text = decimals ? with_decimals(digits, *decimals) : digits + " minor units";
  return amount_minor < 0 ? "-" + text : text;
}

}  // namespace circula::ledger
