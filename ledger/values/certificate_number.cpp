#include "ledger/values/certificate_number.h"

#include <algorithm>

#include "ledger/values/organisation_code.h"
#include "ledger/values/rule_fault.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kCodeCharactersMin = 2;
constexpr std::size_t kCodeCharactersMax = 8;
constexpr std::size_t kYearDigits = 4;
constexpr std::size_t kSerialDigits = 6;  // at least
constexpr std::size_t kSerialDigitsMax = 9;
constexpr std::uint32_t kNumberYearMin = 1000;  // four digits
constexpr std::uint32_t kNumberYearMax = 9999;

bool is_of_alphabet(std::string_view text) {
  return text.find_first_not_of(kGb32100Alphabet) == std::string_view::npos;
}

std::string padded(std::uint32_t number, std::size_t digits) {
  std::string text = std::to_string(number);
  return std::string(digits - std::min(digits, text.size()), '0') + text;
}

// Up to the next hyphen, which is taken, too.
std::string_view take_part(std::string_view& text) {
  const std::string_view part = text.substr(0, text.find('-'));
  text.remove_prefix(std::min(text.size(), part.size() + 1));
  return part;
}

Result<std::uint32_t> parse_digits(std::string_view text, std::string_view what, std::size_t digits_max) {
  if (text.size() > digits_max) return error(Code::E_CERT_NO, UserMessage("{} has too many digits", what));
  std::uint32_t number = 0;
  for (const char c : text) {
    if (c < '0' || c > '9') return error(Code::E_CERT_NO, UserMessage("{} must contain only digits", what));
    number = number * 10 + static_cast<std::uint32_t>(c - '0');
  }
  return number;
}

}  // namespace

Result<void> check_registrar_code(std::string_view code, std::string_view field) {
  if (is_of_alphabet(code) && code.size() >= kCodeCharactersMin && code.size() <= kCodeCharactersMax)
    return {};
  return error(Code::E_CERT_NO,
               UserMessage("the registrar code must be 2 to 8 characters from {}", kGb32100Alphabet),
               std::string(field));
}

std::string certificate_mark(const crypto::Digest& source, std::size_t characters) {
  std::string mark;
  for (const std::uint8_t byte : source.view().first(characters))
    mark += kGb32100Alphabet[byte % kGb32100Alphabet.size()];
  return mark;
}

Result<std::string> format_certificate_number(const CertificateNumber& number) {
  if (auto checked = check_registrar_code(number.registrar_code); !checked) return checked.error();
  if (number.year < kNumberYearMin || number.year > kNumberYearMax) {
    return error(Code::E_CERT_NO, "the year must have 4 digits");
  }
  if (number.serial < 1 || number.serial > kCertificateSerialMax) {
    return error(Code::E_CERT_NO, "the serial number must be 1 to 999999999");
  }
  const bool has_mark_length =
      number.mark.size() == kShortMarkCharacters || number.mark.size() == kLongMarkCharacters;
  if (!number.mark.empty() && (!has_mark_length || !is_of_alphabet(number.mark))) {
    return error(
        Code::E_CERT_NO,
        UserMessage("the part after the serial number must be 6 or 13 characters from {}", kGb32100Alphabet));
  }
  const std::string year = padded(number.year, kYearDigits);
  const std::string serial = padded(number.serial, kSerialDigits);
  const auto check = must(gb32100_check_character(number.registrar_code + year + serial + number.mark));
  const std::string mark = number.mark.empty() ? "" : number.mark + "-";
  return number.registrar_code + "-" + year + "-" + serial + "-" + mark + check;
}

Result<CertificateNumber> parse_certificate_number(std::string_view text) {
  constexpr std::ptrdiff_t kHyphens = 3;
  const std::ptrdiff_t hyphens = std::ranges::count(text, '-');
  if (hyphens != kHyphens && hyphens != kHyphens + 1) {
    return error(Code::E_CERT_NO,
                 "expected a certificate number such as FJ-2023-000042-C or FJ-2023-000042-7K3QXW-K");
  }
  std::string_view rest = text;
  CertificateNumber number{.registrar_code = std::string(take_part(rest))};
  const Result<std::uint32_t> year = parse_digits(take_part(rest), "the year", kYearDigits);
  if (!year) return year.error();
  const Result<std::uint32_t> serial = parse_digits(take_part(rest), "the serial number", kSerialDigitsMax);
  if (!serial) return serial.error();
  number.year = *year;
  number.serial = *serial;
  if (hyphens > kHyphens) number.mark = take_part(rest);
  const Result<std::string> expected = format_certificate_number(number);
  if (!expected) return expected.error();
  if (*expected != text) {
    return error(
        Code::E_CERT_NO,
        UserMessage("the check character or another character is mistyped (expected {})", *expected));
  }
  return number;
}

}  // namespace circula::ledger
