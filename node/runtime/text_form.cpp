#include "node/runtime/text_form.h"

#include <utf8proc.h>

#include "crypto/utf8.h"
#include "node/runtime/unicode_form.h"

namespace circula::node {
namespace {

void append_code_point(std::string& text, utf8proc_int32_t code_point) {
  utf8proc_uint8_t bytes[4];
  const auto size = utf8proc_encode_char(code_point, bytes);
  text.append(reinterpret_cast<char*>(bytes), static_cast<std::size_t>(size));
}

// Whether a client with another version of Unicode could normalise it differently (docs/reference/formats.md, section 9).
bool depends_on_unicode_version(char32_t code_point) {
  constexpr std::u32string_view kGainedCapitals =
      U"\u019B\u0264\uA7D3\uA7D5\U00010791";  // after Unicode 15.0
  if (kGainedCapitals.find(code_point) != std::u32string_view::npos) return true;
  const bool is_ideograph = code_point >= 0x20000 && code_point <= 0x3FFFF;
  return !is_ideograph &&
         utf8proc_category(static_cast<utf8proc_int32_t>(code_point)) == UTF8PROC_CATEGORY_CN;
}

// one_form() of text that has only ASCII and common Chinese characters, none of which decompose or combine.
std::optional<std::string> form_of_plain_text(std::string_view text) {
  std::string form;
  for (std::size_t offset = 0; offset < text.size();) {
    const auto point = crypto::decode_code_point(text, offset);
    if (!point || (point->value > '~' && (point->value < 0x4E00 || point->value > 0x9FA5))) return {};
    if (point->value >= 'a' && point->value <= 'z') {
      form += static_cast<char>(point->value - 'a' + 'A');
    } else if (point->value > ' ') {
      form += text.substr(offset, point->length);
    }
    offset += point->length;
  }
  return form;
}

}  // namespace

std::string one_form(std::string_view text) {
  if (auto form = form_of_plain_text(text)) return std::move(*form);
  constexpr utf8proc_int32_t kMinus = 0x2212;
  // Taken apart, since some letters with accents have no upper case of their own.
  const std::string folded = normalised(text, UnicodeForm::kNfkdCaseFolded);
  std::string form;
  for (std::size_t offset = 0; offset < folded.size();) {
    const auto point = crypto::decode_code_point(folded, offset);
    offset += point->length;
    const auto value = static_cast<utf8proc_int32_t>(point->value);
    const bool is_hyphen = value == kMinus || utf8proc_category(value) == UTF8PROC_CATEGORY_PD;
    append_code_point(form, is_hyphen ? '-' : utf8proc_toupper(value));
  }
  return without_blanks(normalised(form, UnicodeForm::kNfkc));
}

std::string without_blanks(std::string_view text) {
  std::string seen;
  for (std::size_t offset = 0; offset < text.size();) {
    const auto point = crypto::decode_code_point(text, offset);
    switch (utf8proc_category(static_cast<utf8proc_int32_t>(point->value))) {
      case UTF8PROC_CATEGORY_ZS:
      case UTF8PROC_CATEGORY_ZL:
      case UTF8PROC_CATEGORY_ZP:
      case UTF8PROC_CATEGORY_CC:
      case UTF8PROC_CATEGORY_CF:
        break;
      default:
        seen += text.substr(offset, point->length);
    }
    offset += point->length;
  }
  return seen;
}

std::optional<char32_t> first_unstable_character(std::string_view text) {
  for (std::size_t offset = 0; offset < text.size();) {
    const auto point = crypto::decode_code_point(text, offset);
    if (depends_on_unicode_version(point->value)) return point->value;
    offset += point->length;
  }
  return std::nullopt;
}

}  // namespace circula::node
