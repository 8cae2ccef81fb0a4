#include "readers/tables/file_text.h"

#include <iconv.h>
#include <uchardet/uchardet.h>

#include <algorithm>
#include <memory>

#include "client/text/utf16.h"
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

std::string marked_encoding(std::string_view bytes) {
  if (bytes.starts_with("\xFF\xFE")) return "utf-16le";
  if (bytes.starts_with("\xFE\xFF")) return "utf-16be";
  return bytes.starts_with(kUtf8Mark) ? "utf-8" : "";
}

// uchardet is asked only about legacy encodings: it misreads short UTF-8, and UTF-16 without a byte-order mark.
// Of 300 GB18030 files with an English heading and one real title, uchardet recognised 247 and ICU 149.
// sdk/js/tests/tables/encodings.test.ts reads those files.
std::string detected_encoding(std::string_view bytes) {
  if (const auto high = utf16_high_byte(bytes)) return *high == 0 ? "utf-16be" : "utf-16le";
  if (crypto::is_utf8(bytes)) return "utf-8";
  if (bytes.find('\0') != std::string_view::npos) throw Refusal("empty");
  const std::unique_ptr<uchardet, decltype(&uchardet_delete)> detector(uchardet_new(), &uchardet_delete);
  uchardet_handle_data(detector.get(), bytes.data(), bytes.size());
  uchardet_data_end(detector.get());
  const std::string guess = uchardet_get_charset(detector.get());
  // It takes a few Chinese characters for any alphabet, but no Latin word has four accents in a row.
  const auto is_high = [](char byte, bool) { return static_cast<unsigned char>(byte) > 0xA0; };
  const bool is_latin =
      matches("latin_encoding", guess) && std::ranges::search_n(bytes, 4, true, is_high).empty();
  if (matches("other_asian_encoding", guess) || is_latin == convert_bytes(bytes, "gb18030").is_complete)
    throw Refusal("encoding");
  return is_latin ? "windows-1252" : "gb18030";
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
