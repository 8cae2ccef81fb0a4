#include "node/runtime/unicode_form.h"

#include <gtest/gtest.h>
#include <utf8proc.h>

#include <cstdlib>
#include <random>

namespace circula::node {
namespace {

std::string utf8_of(std::u32string_view points) {
  std::string text;
  for (const char32_t point : points) {
    utf8proc_uint8_t bytes[4];
    text.append(bytes, bytes + utf8proc_encode_char(static_cast<utf8proc_int32_t>(point), bytes));
  }
  return text;
}

void expect_forms_of_utf8proc(const std::string& text) {
  const std::pair<UnicodeForm, int> forms[] = {
      {UnicodeForm::kNfc, UTF8PROC_COMPOSE},
      {UnicodeForm::kNfkc, UTF8PROC_COMPOSE | UTF8PROC_COMPAT},
      {UnicodeForm::kNfkdCaseFolded, UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD},
      {UnicodeForm::kNfdCaseFolded, UTF8PROC_DECOMPOSE | UTF8PROC_CASEFOLD}};
  for (const auto& [form, options] : forms) {
    utf8proc_uint8_t* mapped = nullptr;
    const auto size = utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(text.data()), std::ssize(text),
                                   &mapped, static_cast<utf8proc_option_t>(UTF8PROC_STABLE | options));
    EXPECT_EQ(normalised(text, form), size < 0 ? "" : std::string(mapped, mapped + size));
    std::free(mapped);
  }
}

TEST(UnicodeForm, agrees_with_utf8proc_on_every_character_of_the_first_three_planes) {
  for (char32_t first = 0; first < 0x30000 && !HasFailure(); first += 0x100) {
    std::u32string points;
    for (char32_t point = first; point < first + 0x100; ++point) points += point;
    expect_forms_of_utf8proc(utf8_of(points));
  }
}

TEST(UnicodeForm, agrees_with_utf8proc_on_mixtures_of_marks) {
  // Among them are starters that decompose into marks, and a mark that case folding makes a starter.
  constexpr std::u32string_view kPoints =
      U"aA\u00C5\u03B1\u1E69\u1100\u1161\u11A8\u304B\u0301\u0307\u0316\u0323\u0327\u0344\u0345\u0F73\u3099"
      U"\uFF9E";
  std::mt19937 random(1);
  for (int n = 0; n < 5'000 && !HasFailure(); ++n) {
    std::u32string points(random() % 12, 0);
    for (char32_t& point : points) point = kPoints[random() % kPoints.size()];
    expect_forms_of_utf8proc(utf8_of(points));
  }
}

// utf8proc would swap marks 10^11 times.
TEST(UnicodeForm, orders_a_run_of_marks_as_long_as_a_request) {
  const std::string above = utf8_of(std::u32string(350'000, 0x301)),
                    below = utf8_of(std::u32string(350'000, 0x316));
  EXPECT_TRUE(normalised("x" + above + below, UnicodeForm::kNfc) == "x" + below + above);
}

}  // namespace
}  // namespace circula::node
