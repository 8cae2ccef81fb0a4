// One transfer was credited five times, since a bank's reference had another digest each time that it was
// typed.
#include "client/files/typed_reference.h"
#include "client/text/typed_text.h"

#include <gtest/gtest.h>
#include <utf8proc.h>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli::testing {
namespace {

std::string digest(const std::string& text_or_file) {
  const auto made = reference_digest(text_or_file);
  return made ? crypto::to_hex(made->view()) : std::string(ledger::name(made.error().code));
}
// What sha256sum says of the four bytes `T-17`.
constexpr std::string_view kT17 = "d819b809e35033007b02f75f869e6e7c9cab3edc65ed4877181cb4c95812bf73";

TEST(TypedReference, is_the_same_however_it_is_typed) {
  for (const std::string typed : {"T-17", "T-17 ", " t-17", "T - 17", "T\t-17", "Ｔ－１７", "T–17", "T—17",
                                  "T\u2011"
                                  "17",
                                  "T\u221217", "T-17\u200b", "\ufeffT-17", "T\u00a0-\u300017"}) {
    EXPECT_EQ(one_form(typed), "T-17") << typed;
    EXPECT_EQ(digest(typed), kT17) << typed;
  }
  EXPECT_EQ(one_form("e\u0301tude"), "\u00c9TUDE");  // composed or not
  EXPECT_EQ(one_form("转账　１７号"), "转账17号");
  EXPECT_NE(one_form("T-17"), one_form("T-171"));
  EXPECT_NE(one_form("T-17"), one_form("T17"));
}

// A zero-width space is dropped, but rules out the shortcut for plain text.
TEST(TypedReference, has_the_same_form_with_and_without_the_shortcut) {
  for (utf8proc_int32_t point = 0; point < 0xA100; ++point) {
    std::array<utf8proc_uint8_t, 4> bytes{};
    const std::string text =
        "a" + std::string(bytes.begin(), bytes.begin() + utf8proc_encode_char(point, bytes.data()));
    ASSERT_EQ(one_form(text), one_form(text + "\u200b")) << point;
  }
}

TEST(TypedReference, is_the_same_however_its_file_was_saved) {
  const ledger::test::ScratchDirectory scratch;
  int files = 0;
  const auto of_file = [&](std::string_view bytes) {
    const std::string path = scratch / ("saved-" + std::to_string(++files));
    ledger::test::write_text(path, std::string(bytes));
    return digest("file:" + path);
  };
  using namespace std::string_view_literals;
  for (const std::string_view saved : {"T-17"sv, "T-17\n"sv, "t-17\r\n"sv, "\xEF\xBB\xBFT-17\r\n"sv,
                                       "\xFF\xFET\0-\0001\0007\0\r\0\n\0"sv, "\xFE\xFF\0T\0-\0001\0007"sv})
    EXPECT_EQ(of_file(saved), kT17) << saved;
  const std::string_view image = "\x89PNG\r\n\x1a\n ";
  EXPECT_EQ(of_file(image), crypto::to_hex(crypto::sha256(image).view())) << "no text";
  const std::string report(5'000, 'x');
  EXPECT_EQ(of_file(report), crypto::to_hex(crypto::sha256(report).view())) << "no reference is as long";
  EXPECT_EQ(of_file("\xD7\xAA\xD5\xCB 17"), "E_USAGE") << "another character set";
}

TEST(TypedReference, refuses_characters_that_depend_on_the_unicode_version) {
  for (const char* typed : {"T-\u019B", "T-\u0264", "T-\uA7D3", "T-\uA7D5", "T-\U00010791", "T-\U00050000"})
    EXPECT_EQ(digest(typed), "E_USAGE") << typed;
  EXPECT_NE(reference_digest("T-\u019B").error().detail.text().find("U+019B"), std::string::npos);
  const std::string ideograph = "\U0002EBF0";  // new in Unicode 15.1
  EXPECT_EQ(digest(ideograph), crypto::to_hex(crypto::sha256(ideograph).view()));
}

TEST(TypedReference, says_something) {
  EXPECT_EQ(digest(""), "E_USAGE");
  EXPECT_EQ(digest(" \u200b\n"), "E_USAGE");
  EXPECT_EQ(digest("\xff"), "E_USAGE");
}

// The path of an address has upper and lower case.
TEST(TypedReference, keeps_the_case_of_an_address) {
  const auto digest_of = [](const std::string& text) { return address_digest(text).value(); };
  EXPECT_EQ(digest_of("https://data.example/Bus \n"), crypto::sha256("https://data.example/Bus"));
  EXPECT_NE(digest_of("https://data.example/bus"), digest_of("https://data.example/Bus"));
}

}  // namespace
}  // namespace circula::cli::testing
