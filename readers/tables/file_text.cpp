#include "readers/tables/file_text.h"

#include <iconv.h>

#include <algorithm>
#include <bitset>

#include "crypto/utf8.h"
#include "readers/tables/refusal.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

constexpr std::string_view kUtf8Mark = "\xEF\xBB\xBF";

struct Conversion {
  std::string text;  // up to the first invalid byte
  bool is_complete = false;
};

Conversion convert_bytes(std::string_view bytes, const std::string& encoding) {
  if (encoding == "utf-8") {
    const auto invalid = crypto::first_invalid_utf8(bytes);
    return {std::string(bytes.substr(0, invalid.value_or(bytes.size()))), !invalid};
  }
  // Browsers include the characters of Hong Kong in Big5.
  const iconv_t converter = iconv_open("UTF-8", encoding == "big5" ? "BIG5-HKSCS" : encoding.c_str());
  if (converter == iconv_t(-1)) throw Refusal("encoding_unavailable", {}, encoding);
  std::string text(bytes.size() * 3, '\0');
  char* from = const_cast<char*>(bytes.data());
  char* to = text.data();
  std::size_t from_left = bytes.size(), to_left = text.size();
  // Windows adds the euro sign to GBK as a single byte.
  while (iconv(converter, &from, &from_left, &to, &to_left) == std::size_t(-1) && encoding == "gb18030" &&
         *from == '\x80') {
    constexpr std::string_view kEuro = "€";
    to = std::ranges::copy(kEuro, to).out;
    to_left -= kEuro.size();
    ++from;
    --from_left;
  }
  iconv(converter, nullptr, nullptr, &to, &to_left);
  iconv_close(converter);
  text.resize(text.size() - to_left);
  return {std::move(text), from_left == 0};
}

// Without a byte-order mark, and with \n after every line.
std::string with_final_newline(std::string_view text) {
  while (text.starts_with(kUtf8Mark)) text.remove_prefix(kUtf8Mark.size());
  return unix_lines(text) + '\n';
}

// Whether the bytes, read as GB18030, have the mix of characters of Chinese text. Western, Japanese and Big5 text is
// often valid GB18030 too, but yields mostly rare characters.
bool is_plausible_chinese(std::string_view bytes) {
  const auto is_small_letter = [bytes](std::size_t at) {
    return at < bytes.size() && bytes[at] >= 'a' && bytes[at] <= 'z';
  };
  std::size_t all = 0, common = 0, foreign = 0;
  std::bitset<256> leads;
  for (std::size_t at = 0; at + 1 < bytes.size(); ++at) {
    const auto lead = static_cast<unsigned char>(bytes[at]);
    if (lead <= 0x80) continue;
    const bool is_in_latin_word = is_small_letter(at - 1) || is_small_letter(at + 2);
    const bool is_gb2312 = static_cast<unsigned char>(bytes[++at]) >= 0xA1;
    ++all;
    // The first level of GB 2312, and its punctuation.
    if (is_gb2312 && !is_in_latin_word &&
        ((lead >= 0xB0 && lead <= 0xD7) || (lead >= 0xA1 && lead <= 0xA3))) {
      ++common;
      leads.set(lead);
    }
    // Kana, Greek, Cyrillic and private use.
    if (is_gb2312 ? (lead >= 0xA4 && lead <= 0xAF && lead != 0xA9) || lead >= 0xF8
                  : lead >= 0xA1 && lead <= 0xA7)
      ++foreign;
  }
  // The syllables of EUC-KR occupy the part of the first level that ends with the initial R.
  const bool is_korean = leads.count() >= 12 && (leads >> 0xC9).none();
  return common > 0 && 5 * common >= 2 * all && 10 * foreign <= all && !is_korean;
}

// Each byte as the code point of the same number, so that patterns can examine bytes.
std::string bytes_as_text(std::string_view bytes) {
  std::string text;
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte >= 0x80) text += static_cast<char>(0xC0U | byte >> 6U);
    text += static_cast<char>(byte >= 0x80 ? byte & 0xBFU : byte);
  }
  return text;
}

std::string marked_encoding(std::string_view bytes) {
  if (bytes.starts_with("\xFF\xFE")) return "utf-16le";
  if (bytes.starts_with("\xFE\xFF")) return "utf-16be";
  return bytes.starts_with(kUtf8Mark) ? "utf-8" : "";
}

std::string detected_encoding(std::string_view bytes) {
  const auto is_valid = [bytes](const char* encoding) { return convert_bytes(bytes, encoding).is_complete; };
  const std::size_t zero = bytes.find('\0');
  if (zero == 0 && is_valid("utf-16be")) return "utf-16be";
  if (zero == 1 && is_valid("utf-16le")) return "utf-16le";
  if (crypto::is_utf8(bytes)) {
    // A few Chinese words, such as 平台, are also valid UTF-8.
    const bool is_accidental = matches("rare_letter", bytes) && !matches("wide_character", bytes);
    if (is_accidental && is_plausible_chinese(bytes)) throw Refusal("encoding");
    return "utf-8";
  }
  if (zero != std::string_view::npos) throw Refusal("empty");
  const std::string raw = bytes_as_text(bytes);
  const bool is_chinese =
      is_plausible_chinese(bytes) && is_valid("gb18030") && !matches("utf8_chinese_bytes", raw);
  const bool is_western = !matches("implausible_western_bytes", raw);
  if (is_chinese == is_western) throw Refusal("encoding");
  return is_chinese ? "gb18030" : "windows-1252";
}

}  // namespace

std::string unix_lines(std::string_view text) {
  std::string result;
  result.reserve(text.size() + 1);
  char previous = 0;
  for (const char c : text) {
    if (c != '\n' || previous != '\r') result += c == '\r' ? '\n' : c;
    previous = c;
  }
  return result;
}

std::string converted_text(std::string_view bytes, const std::string& encoding) {
  Conversion conversion = convert_bytes(bytes, encoding);
  if (!conversion.is_complete) throw Refusal("workbook");
  return std::move(conversion.text);
}

Result<DecodedText> decoded_text(std::string_view bytes, std::string_view encoding) {
  try {
    const std::string given(encoding);
    const std::string named = crypto::is_utf8(given) ? find_word("encodings", given).meaning : "";
    if (!given.empty() && named.empty()) throw Refusal("encoding_name", {}, excerpt(given));
    std::string used = marked_encoding(bytes);
    if (used.empty()) used = named.empty() ? detected_encoding(bytes) : named;
    const Conversion conversion = convert_bytes(bytes, used);
    std::string text = with_final_newline(conversion.text);
    if (!conversion.is_complete)
      throw Refusal("encoding_invalid", {static_cast<std::size_t>(std::ranges::count(text, '\n'))}, used);
    return DecodedText{std::move(text), std::move(used)};
  } catch (const Refusal& refusal) {
    return error(Code::E_FORMAT, refusal.what());
  }
}

}  // namespace circula::cli::tables
