#include "node/api/folded_text.h"

#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <span>
#include <vector>

#include "crypto/utf8.h"
#include "node/api/simplified_chinese.h"

namespace circula::node::api {
namespace {

struct Range {
  char32_t first;
  char32_t last;
};

// Controls, blanks and punctuation, also those of Chinese.
constexpr std::array<Range, 12> kBlanks{{{0x0000, 0x002f},
                                         {0x003a, 0x0040},
                                         {0x005b, 0x0060},
                                         {0x007b, 0x00a9},
                                         {0x00ab, 0x00b4},
                                         {0x00b6, 0x00b9},
                                         {0x00bb, 0x00bf},
                                         {0x2000, 0x206f},
                                         {0x3000, 0x3004},
                                         {0x3008, 0x3020},
                                         {0xfe00, 0xfe4f},
                                         {0xff5f, 0xff65}}};

// Combining accents. Other marks, such as Japanese voicing and Indic vowel signs, distinguish words and are kept.
constexpr Range kAccents{0x0300, 0x036f};

// Letters that Unicode does not decompose into a base letter and an accent.
struct PlainSpelling {
  char32_t letter;
  std::u32string_view plain;
};
constexpr std::array<PlainSpelling, 7> kPlainSpellings{
    {{U'æ', U"ae"}, {U'ø', U"o"}, {U'đ', U"d"}, {U'ħ', U"h"}, {U'ı', U"i"}, {U'ł', U"l"}, {U'œ', U"oe"}}};

using CodePoints = std::vector<utf8proc_int32_t>;

bool is_in(const Range& range, char32_t point) { return point >= range.first && point <= range.last; }

// REQUIRES: `point` is decomposed and case-folded.
void append_plain(CodePoints& out, char32_t point) {
  if (is_in(kAccents, point)) return;
  if (std::ranges::any_of(kBlanks, [point](const Range& range) { return is_in(range, point); })) {
    if (!out.empty() && out.back() != ' ') out.push_back(' ');
  } else if (const auto spelling = std::ranges::find(kPlainSpellings, point, &PlainSpelling::letter);
             spelling != kPlainSpellings.end()) {
    out.insert(out.end(), spelling->plain.begin(), spelling->plain.end());
  } else {
    out.push_back(static_cast<utf8proc_int32_t>(simplified_character(point)));
  }
}

void append_folded(CodePoints& out, char32_t point) {
  const auto code = static_cast<utf8proc_int32_t>(point);
  if (is_in({'a', 'z'}, point)) return out.push_back(code);
  constexpr utf8proc_ssize_t kPartsMax = 18;  // the longest decomposition in Unicode, that of U+FDFA
  constexpr auto kOptions =
      static_cast<utf8proc_option_t>(UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD);
  std::array<utf8proc_int32_t, kPartsMax> parts{};
  int boundary_class = 0;
  const utf8proc_ssize_t count =
      utf8proc_decompose_char(code, parts.data(), kPartsMax, kOptions, &boundary_class);
  if (count < 0 || count > kPartsMax) return append_plain(out, point);
  for (const utf8proc_int32_t part : std::span(parts).first(static_cast<std::size_t>(count)))
    append_plain(out, static_cast<char32_t>(part));
}

}  // namespace

std::string folded_text(std::string_view text) {
  CodePoints points;
  points.reserve(text.size() + 1);
  for (std::size_t offset = 0; offset < text.size();) {
    const auto decoded = crypto::decode_code_point(text, offset);
    append_folded(points, decoded ? decoded->value : U' ');
    offset += decoded ? decoded->length : 1;
  }
  if (!points.empty() && points.back() == ' ') points.pop_back();
  // Recomposes Hangul and kana, then overwrites the buffer with null-terminated UTF-8.
  points.push_back(0);
  (void)utf8proc_reencode(points.data(), std::ssize(points) - 1, UTF8PROC_COMPOSE);
  return reinterpret_cast<const char*>(points.data());
}

}  // namespace circula::node::api
