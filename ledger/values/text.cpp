#include "ledger/values/text.h"

#include <algorithm>
#include <array>
#include <string>

#include "crypto/try.h"
#include "crypto/utf8.h"
#include "ledger/values/pi_scan.h"
#include "ledger/values/rule_fault.h"
#include "ledger/values/visible_text.h"

namespace circula::ledger {
namespace {

struct Range {
  char32_t first;
  char32_t last;
};
constexpr std::array<Range, 6> kForbidden{{{0x0000, 0x001f},
                                           {0x007f, 0x009f},
                                           {0x061c, 0x061c},
                                           {0x200e, 0x200f},
                                           {0x2028, 0x202e},
                                           {0x2066, 0x2069}}};

std::string code_point_name(char32_t code_point) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  std::string name = "U+";
  for (int shift = code_point > 0xffff ? 20 : 12; shift >= 0; shift -= 4) {
    name += kDigits[code_point >> shift & 0xf];
  }
  return name;
}

Result<void> refuse_finding(const std::optional<PersonalDataFound>& found, std::string_view field) {
  if (!found) return {};
  return error(Code::E_PI_FIELD,
               UserMessage("the text appears to contain personal information ({}) at byte {}",
                           to_string(found->pattern), found->offset),
               std::string(field));
}

// REQUIRES: well-formed UTF-8.
Result<void> check_legible(std::string_view text, std::string_view field) {
  if (text.empty()) return error(Code::E_FORMAT, "a name is required", std::string(field));
  if (text.starts_with(' ') || text.ends_with(' ') || text.find("  ") != std::string_view::npos)
    return error(Code::E_FORMAT, "the name must not have leading, trailing or repeated spaces",
                 std::string(field));
  char32_t before = 0;
  for (std::size_t offset = 0; offset < text.size();) {
    const auto point = must(crypto::decode_code_point(text, offset));
    const char32_t value = point.value;
    if (is_unseen(value, before))
      return error(Code::E_FORMAT,
                   UserMessage("the name contains the invisible character {} at byte {}",
                               code_point_name(value), offset),
                   std::string(field));
    before = value;
    offset += point.length;
  }
  return {};
}

}  // namespace

bool is_forbidden_in_text(char32_t code_point) {
  return std::ranges::any_of(kForbidden, [code_point](Range range) {
    return code_point >= range.first && code_point <= range.last;
  });
}

Result<void> check_plain_text(std::string_view text, std::size_t bytes_max, std::string_view field) {
  if (text.size() > bytes_max) {
    return error(Code::E_FORMAT,
                 UserMessage("the text must be at most {} bytes, not {}", bytes_max, text.size()),
                 std::string(field));
  }
  for (std::size_t offset = 0; offset < text.size();) {
    const std::optional<crypto::CodePoint> point = crypto::decode_code_point(text, offset);
    if (!point) {
      return error(Code::E_FORMAT, UserMessage("invalid UTF-8 at byte {}", offset), std::string(field));
    }
    if (is_forbidden_in_text(point->value)) {
      return error(
          Code::E_FORMAT,
          UserMessage("{} at byte {}: control, bidirectional and line-separator characters are not allowed",
                      code_point_name(point->value), offset),
          std::string(field));
    }
    offset += point->length;
  }
  return {};
}

Result<void> check_text(std::uint32_t rules, std::string_view text, std::size_t bytes_max,
                        std::string_view field) {
  CIRCULA_TRY(check_plain_text(text, bytes_max, field));
  return refuse_finding(find_personal_data(rules, text), field);
}

Result<void> check_text(std::string_view text, std::size_t bytes_max, std::string_view field) {
  CIRCULA_TRY(check_plain_text(text, bytes_max, field));
  return refuse_finding(find_personal_data(text), field);
}

Result<void> check_name(std::uint32_t rules, std::string_view text, std::size_t bytes_max,
                        std::string_view field) {
  CIRCULA_TRY(check_text(rules, text, bytes_max, field));
  return has_feature(rules, Feature::kStrictNames) ? check_legible(text, field) : Result<void>();
}

Result<void> check_name(std::string_view text, std::size_t bytes_max, std::string_view field) {
  CIRCULA_TRY(check_text(text, bytes_max, field));
  return check_legible(text, field);
}

Result<void> check_contact(std::string_view text, std::size_t bytes_max, std::string_view field) {
  CIRCULA_TRY(check_plain_text(text, bytes_max, field));
  CIRCULA_TRY(refuse_finding(find_card_number(text), field));
  return check_legible(text, field);
}

std::string shown_text(std::string_view text) {
  std::string shown;
  shown.reserve(text.size());
  for (std::size_t offset = 0; offset < text.size();) {
    const std::optional<crypto::CodePoint> point = crypto::decode_code_point(text, offset);
    const std::size_t length = point ? point->length : 1;
    const bool good = point && !is_forbidden_in_text(point->value);
    shown += good ? text.substr(offset, length) : std::string_view("?");
    offset += length;
  }
  return shown;
}

}  // namespace circula::ledger
