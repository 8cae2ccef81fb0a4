#include "node/imports/lost_digits.h"

#include <fmt/core.h>

#include <boost/json.hpp>
#include <cmath>
#include <set>

#include "node/imports/cell_text.h"

namespace circula::node::imports {
namespace {

constexpr std::size_t kKeptDigits = 15;

bool is_all_digits(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

// The number of digits after the 15th significant one.
std::size_t excess_digits(std::string_view digits) {
  const std::size_t significant = digits.size() - std::min(digits.find_first_not_of('0'), digits.size());
  return significant - std::min(significant, kKeptDigits);
}

std::string with_thousands(std::string digits) {
  for (std::size_t at = digits.size(); at > 3; at -= 3) digits.insert(at - 3, ",");
  return digits;
}

// "12345" for "12,345.00". Empty if the text is not a whole number.
std::string unformatted_number(const std::string& text) {
  constexpr std::size_t kBytesMax = 500;  // more than any number in a spreadsheet
  if (text.size() > kBytesMax) return {};
  const std::size_t point = std::min(text.find('.'), text.size());
  const std::string whole = text.substr(0, point);
  std::string digits = whole;
  std::erase(digits, ',');
  const bool is_number = is_all_digits(digits) && (whole == digits || whole == with_thousands(digits));
  return is_number && text.find_first_not_of('0', point + 1) == std::string::npos ? digits : "";
}

// Adds 1 or -1. REQUIRES a positive number.
std::string adjacent_number(std::string digits, int step) {
  const char wrapping = step > 0 ? '9' : '0', wrapped = step > 0 ? '0' : '9';
  digits.insert(0, "0");
  auto digit = digits.rbegin();
  for (; *digit == wrapping; ++digit) *digit = wrapped;
  *digit = static_cast<char>(*digit + step);
  return digits.erase(0, digits.front() == '0' ? 1 : 0);
}

// Excel cuts the excess digits off, and other programs round them.
std::set<std::string> spreadsheet_spellings(const std::string& digits) {
  std::set<std::string> spellings{digits, digits + ".0", digits + ".00", with_thousands(digits)};
  if (const std::size_t excess = excess_digits(digits); excess != 0) {
    const std::string kept = digits.substr(digits.size() - excess - kKeptDigits, kKeptDigits),
                      zeros(excess, '0');
    spellings.insert(kept + zeros);
    if (digits[digits.size() - excess] >= '5') spellings.insert(adjacent_number(kept, 1) + zeros);
  }
  return spellings;
}

// The numbers that become `digits` when cut or rounded. Empty if the request cannot afford to look them up.
std::set<std::string> unrounded_spellings(const std::string& digits, std::size_t& spare_reads) {
  constexpr std::size_t kExcessMax = 3;
  const std::size_t excess = excess_digits(digits);
  if (excess > kExcessMax) return {};
  const std::size_t tails = std::stoul("1" + std::string(excess, '0'));
  if (tails + tails / 2 > spare_reads) return {};
  const std::string kept = digits.substr(0, digits.size() - excess);
  std::set<std::string> spellings;
  for (std::size_t tail = 0; tail < tails; ++tail) {
    spellings.insert(fmt::format("{}{:0{}}", kept, tail, excess));
    if (tail >= tails / 2) spellings.insert(fmt::format("{}{:0{}}", adjacent_number(kept, -1), tail, excess));
  }
  spare_reads -= spellings.size();
  return spellings;
}

// Numbers with the same count of excess digits.
struct LongNumbers {
  std::size_t all = 0, with_zeros = 0;

  // Bounds the probability that so many of them end in zeros by chance. A spreadsheet rounds a whole column, so intact
  // numbers vouch for one that does.
  [[nodiscard]] double chance(std::size_t excess) const {
    const double expected = static_cast<double>(all) * std::pow(0.1, static_cast<double>(excess));
    const std::size_t vouched = with_zeros < all ? 1 : 0;
    double bound = 1;
    for (std::size_t n = 1; n + vouched <= with_zeros; ++n) bound *= expected / static_cast<double>(n);
    return bound;
  }
};

}  // namespace

bool may_be_rounded(std::string_view text) {
  const std::size_t excess = is_all_digits(text) ? excess_digits(text) : 0;
  return excess != 0 && text.find_first_not_of('0', text.size() - excess) == std::string_view::npos;
}

bool shows_rounding(const PlanRequest& request, const boost::json::array& rows) {
  // Admits a single number of 18 digits, whose original can still be looked up.
  constexpr double kChanceMin = 0.0005;
  std::map<std::size_t, LongNumbers> by_excess;
  for (const boost::json::value& row : rows) {
    for (const auto& [column, cell] : row.at("cells").as_object()) {
      if (column != "reference" && column != "code") continue;
      for (const std::string& text : cell_texts(cell, request.language).texts) {
        const std::string digits = unformatted_number(clean_text(text));
        LongNumbers& numbers = by_excess[excess_digits(digits)];
        ++numbers.all;
        if (may_be_rounded(digits)) ++numbers.with_zeros;
      }
    }
  }
  return std::ranges::any_of(by_excess,
                             [](const auto& one) { return one.second.chance(one.first) < kChanceMin; });
}

void check_digits(Row& row, const std::string& column, const IsImportedAs& is_imported_as) {
  const std::string given = row.text(column), digits = unformatted_number(given);
  if (digits.empty()) return;
  std::set<std::string> spellings = spreadsheet_spellings(digits);
  if (may_be_rounded(digits)) {
    if (row.request.has_rounded_column && !row.request.has_exact_numbers)
      return row.report({column, "rounded", given, "", "", "maybe_rounded"});
    spellings.merge(unrounded_spellings(digits, row.request.spare_reads));
  }
  spellings.erase(given);
  if (const auto twin = std::ranges::find_if(spellings, is_imported_as); twin != spellings.end())
    row.report({column, "rounded", given, *twin, "", "respelled"});
}

}  // namespace circula::node::imports
