#include "ledger/values/classification_code.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <span>
#include <string>

#include "ledger/values/feature.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kRegionSizes[] = {2, 4, 6, 9, 12};
constexpr std::size_t kIndustrySizes[] = {3, 4, 5};  // division, group and class, with the section's letter
// Of sections A to T. Each section begins after the one before it, the first with 01.
constexpr int kLastDivisions[] = {5,  12, 43, 46, 50, 52, 60, 62, 65, 69,
                                  70, 72, 75, 79, 82, 83, 85, 90, 96, 97};
constexpr char kLastSection = 'A' + std::size(kLastDivisions) - 1;

bool is_code_digit(char c) { return c >= '0' && c <= '9'; }
bool is_section(char c) { return c >= 'A' && c <= 'Z'; }

// Of a code that begins with the two digits of a division.
std::optional<char> section_of(std::string_view digits) {
  const int division = (digits[0] - '0') * 10 + (digits[1] - '0');
  const auto* last = std::ranges::lower_bound(kLastDivisions, division);
  if (division == 0 || last == std::end(kLastDivisions)) return std::nullopt;
  return static_cast<char>('A' + std::distance(std::begin(kLastDivisions), last));
}

std::string with_section(std::string_view industry) {
  std::string code(industry);
  if (code.empty() || is_section(code.front())) return code;
  if (const auto section = section_of(code)) code.insert(code.begin(), *section);
  return code;
}

// Without the levels at its end that are nothing but zeros. The first level stays.
std::string_view without_filling(std::string_view code, std::span<const std::size_t> sizes) {
  for (const std::size_t size : sizes) {
    if (code.find_first_not_of('0', size) == std::string_view::npos) return code.substr(0, size);
  }
  return code;
}

Result<void> check_industry_1(std::string_view code, std::string_view field) {
  constexpr std::size_t kCharactersMax = 5;
  if (code.size() <= kCharactersMax && is_section(code.front()) &&
      std::ranges::all_of(code.substr(1), is_code_digit)) {
    return {};
  }
  return error(Code::E_FORMAT, "expected a GB/T 4754 industry code such as I64", std::string(field));
}

Result<void> check_industry_2(std::string_view code, std::string_view field) {
  const auto fault = [&](const UserMessage& what) { return error(Code::E_FORMAT, what, std::string(field)); };
  const bool has_section = is_section(code.front());
  const std::string_view digits = code.substr(has_section ? 1 : 0);
  if (digits.size() == 1 || digits.size() > 4 || !std::ranges::all_of(digits, is_code_digit))
    return fault("expected a GB/T 4754 industry code such as I, 64, I64 or 6421");
  if (digits.empty()) {
    if (code.front() <= kLastSection) return {};
    return fault(UserMessage("the GB/T 4754 section must be A to T, not {}", code));
  }
  const std::string division(digits.substr(0, 2));
  const auto section = section_of(division);
  if (!section) return fault(UserMessage("the GB/T 4754 division must be 01 to 97, not {}", division));
  if (!has_section || code.front() == *section) return {};
  return fault(
      UserMessage("division {} of GB/T 4754 is in section {}, not {}", division, *section, code.front()));
}

}  // namespace

Result<void> check_region(std::uint32_t rules, std::string_view code, std::string_view field) {
  if (code.empty()) return {};
  if (std::ranges::find(kRegionSizes, code.size()) == std::end(kRegionSizes) ||
      !std::ranges::all_of(code, is_code_digit)) {
    return error(Code::E_FORMAT, "expected a GB/T 2260 region code of 2, 4, 6, 9 or 12 digits",
                 std::string(field));
  }
  if (!has_feature(rules, Feature::kStandardScopes) || !code.starts_with("00")) return {};
  return error(Code::E_FORMAT, "GB/T 2260 has no province 00; omit the region to cover the whole country",
               std::string(field));
}

Result<void> check_industry(std::uint32_t rules, std::string_view code, std::string_view field) {
  if (code.empty()) return {};
  return has_feature(rules, Feature::kStandardScopes) ? check_industry_2(code, field)
                                                      : check_industry_1(code, field);
}

bool region_lies_within(std::uint32_t rules, std::string_view code, std::string_view scope) {
  return code.starts_with(has_feature(rules, Feature::kStandardScopes) ? without_filling(scope, kRegionSizes)
                                                                       : scope);
}

bool industry_lies_within(std::uint32_t rules, std::string_view code, std::string_view scope) {
  if (!has_feature(rules, Feature::kStandardScopes)) return code.starts_with(scope);
  const std::string whole_scope = with_section(scope);
  return with_section(code).starts_with(without_filling(whole_scope, kIndustrySizes));
}

}  // namespace circula::ledger
