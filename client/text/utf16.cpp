#include "client/text/utf16.h"

#include <boost/locale/utf.hpp>
#include <iterator>

namespace circula::cli {

std::optional<std::size_t> utf16_high_byte(std::string_view text) {
  if (text.starts_with("\xFF\xFE")) return 1;
  if (text.starts_with("\xFE\xFF")) return 0;
  if (text.size() < 2 || (text[0] == 0) == (text[1] == 0)) return std::nullopt;
  return text[0] == 0 ? 0 : 1;
}

std::string take_utf16_text(std::string& bytes, std::size_t high) {
  namespace utf = boost::locale::utf;
  std::u16string units;
  for (std::size_t at = 0; at + 1 < bytes.size(); at += 2)
    units += static_cast<char16_t>(static_cast<unsigned char>(bytes[at + high]) << 8 |
                                   static_cast<unsigned char>(bytes[at + 1 - high]));
  if (!units.empty() && utf::utf_traits<char16_t>::is_first_surrogate(units.back())) units.pop_back();
  bytes.erase(0, 2 * units.size());
  std::string text;
  for (auto at = units.begin(); at != units.end();) {
    const utf::code_point point = utf::utf_traits<char16_t>::decode(at, units.end());
    utf::utf_traits<char>::encode(utf::is_valid_codepoint(point) ? point : 0xFFFD, std::back_inserter(text));
  }
  return text;
}

}  // namespace circula::cli
