#include "cli/tables/file_text.h"

#include <iconv.h>

#include <fmt/core.h>

#include "crypto/try.h"
#include "crypto/utf8.h"

namespace circula::cli::tables {
namespace {

// Empty if the bytes are not valid in this encoding.
Result<std::string> to_utf8(const char* encoding, std::string_view bytes) {
  const iconv_t converter = iconv_open("UTF-8", encoding);
  if (converter == iconv_t(-1))
    return error(
        Code::E_FORMAT,
        fmt::format("the file is not UTF-8, and this system cannot convert {}; save the file as UTF-8, "
                    "or install glibc's gconv modules",
                    encoding));
  std::string text(bytes.size() * 3, '\0');
  char* from = const_cast<char*>(bytes.data());
  char* to = text.data();
  std::size_t from_left = bytes.size(), to_left = text.size();
  const bool is_valid = iconv(converter, &from, &from_left, &to, &to_left) != std::size_t(-1);
  iconv_close(converter);
  text.resize(is_valid ? text.size() - to_left : 0);
  return text;
}

Result<std::string> decode(std::string_view bytes) {
  if (bytes.starts_with("\xFF\xFE") || bytes.find('\0') == 1) return to_utf8("UTF-16LE", bytes);
  if (bytes.starts_with("\xFE\xFF") || bytes.starts_with('\0')) return to_utf8("UTF-16BE", bytes);
  if (!crypto::first_invalid_utf8(bytes)) return std::string(bytes);
  auto text = to_utf8("GB18030", bytes);
  return text && text->empty() ? to_utf8("WINDOWS-1252", bytes) : text;
}

// Without a byte-order mark, and with \n after every line.
std::string unix_text(std::string_view text) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  while (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  std::string result;
  result.reserve(text.size() + 1);
  char previous = 0;
  for (const char c : text) {
    if (c != '\n' || previous != '\r') result += c == '\r' ? '\n' : c;
    previous = c;
  }
  result += '\n';
  return result;
}

}  // namespace

Result<DecodedText> decoded_text(std::string_view bytes, std::string_view /*encoding*/) {
  CIRCULA_TRY(const std::string text, decode(bytes));
  return DecodedText{unix_text(text), {}};
}

}  // namespace circula::cli::tables
