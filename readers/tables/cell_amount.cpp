#include "readers/tables/cell_amount.h"

#include <algorithm>

#include "ledger/values/currency.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {

AmountParser::AmountParser(std::string currency, std::string decimal_mark)
    : currency_(std::move(currency)), given_mark_(std::move(decimal_mark)) {}

void AmountParser::observe(const Cell& cell) {
  const auto parts = captures("amount", normalized(cell.text));
  if (cell.is_number || parts.empty()) return;
  const std::string& number = parts[1];
  const std::size_t last = number.find_last_of(".,");
  if (last == std::string::npos) return;
  const char mark = number[last], other = mark == '.' ? ',' : '.';
  const bool is_grouped = matches("grouped_digits", number);
  if (number.find(mark) != last) {
    if (is_grouped) observed_marks_.insert(other);
  } else if (!is_grouped || number.find_first_not_of("0123456789") != last) {
    observed_marks_.insert(mark);
  }
}

int AmountParser::sign_of(const std::string& prefix, const std::string& suffix) const {
  if (prefix.empty() && suffix.empty()) return 1;
  std::string affixes = prefix + "#" + suffix;
  std::erase(affixes, ' ');
  const auto parts = captures("amount_affixes", affixes);
  if (parts.empty()) return 0;
  std::string signs;
  for (std::size_t at = 0; at < parts.size(); ++at) {
    const bool is_currency = at == 3 || at == 8;
    if (!is_currency) signs += parts[at];
    if (is_currency && !parts[at].empty() && !denotes_currency(parts[at], currency_)) return 0;
  }
  if (signs.empty() || signs == "+" || signs == "CR") return 1;
  return signs == "-" || signs == "()" || signs == "DR" ? -1 : 0;
}

std::int64_t AmountParser::parse(const Cell& cell, const Location& where, int exponent) const {
  const auto refusal = [&](std::string_view problem) {
    return Refusal(where.is_entry ? "camt_value" : problem, where, excerpt(cell.text));
  };
  const auto parts = captures("amount", normalized(cell.text));
  const int sign = parts.empty() ? 0 : sign_of(parts[0], parts[2]);
  if (sign == 0) throw refusal("amount");
  const std::string& number = parts[1];
  char mark = '.';
  // Chinese has no decimal comma.
  const bool has_point = given_mark_.empty() && observed_marks_.empty() && matches("chinese", where.column);
  if (!cell.is_number && !has_point && number.find_first_of(".,") != std::string::npos) {
    if (given_mark_.empty() && observed_marks_.size() != 1) throw refusal("decimal_mark");
    mark = given_mark_.empty() ? *observed_marks_.begin() : given_mark_.front();
  }
  const std::size_t point = number.find(mark);
  std::string digits = number.substr(0, point);
  std::string fraction = point == std::string::npos ? "" : number.substr(point + 1);
  const auto is_separator = [](char c) { return c < '0' || c > '9'; };
  if (!matches("grouped_digits", digits) || std::ranges::any_of(fraction, is_separator))
    throw refusal("amount");
  std::erase_if(digits, is_separator);
  const auto places = static_cast<int>(ledger::currency_decimals(currency_).value()) + exponent;
  const std::string scaled = shifted_decimal(digits + "." + fraction, places);
  if (scaled.find('.') != std::string::npos) throw refusal("decimals");
  check_limit("amount_digits", scaled.size(), where);
  return sign * std::stoll(scaled);
}

std::string shifted_decimal(std::string_view decimal, int exponent) {
  if (decimal.starts_with('-')) return "-" + shifted_decimal(decimal.substr(1), exponent);
  const auto zeros = static_cast<std::size_t>(std::abs(exponent));
  std::string digits = std::string(zeros + 1, '0').append(decimal).append(zeros, '0');
  std::size_t point = std::min(decimal.find('.'), decimal.size()) + zeros + 1;
  std::erase(digits, '.');
  point = exponent < 0 ? point - zeros : point + zeros;
  digits.insert(point, 1, '.');
  digits.erase(digits.find_last_not_of('0') + 1);
  if (digits.ends_with('.')) digits.pop_back();
  return digits.substr(std::min(digits.find_first_not_of('0'), point - 1));
}

std::string comparable_text(std::string text) {
  if (!matches("plain_decimal", text)) return text;
  std::erase(text, ',');
  return shifted_decimal(text, 0);
}

}  // namespace circula::cli::tables
