#include "node/api/folded_text.h"

#include <algorithm>
#include <array>

#include "crypto/utf8.h"

namespace circula::node::api {
namespace {

struct Range {
  char32_t first;
  char32_t last;
};

// Capital letters whose small ones stand at a fixed distance: Latin, Greek, Cyrillic.
struct Capitals {
  Range letters;
  char32_t distance;
};
constexpr std::array<Capitals, 7> kCapitals{{{{'A', 'Z'}, 0x20},
                                             {{0x00c0, 0x00d6}, 0x20},
                                             {{0x00d8, 0x00de}, 0x20},
                                             {{0x0391, 0x03a1}, 0x20},
                                             {{0x03a3, 0x03ab}, 0x20},
                                             {{0x0400, 0x040f}, 0x50},
                                             {{0x0410, 0x042f}, 0x20}}};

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

constexpr Range kSmallLatin{'a', 'z'};  // common, and in neither table

bool is_in(const Range& range, char32_t point) { return point >= range.first && point <= range.last; }

char32_t folded(char32_t point) {
  constexpr Range kFullWidth{0xff01, 0xff5e};
  if (is_in(kSmallLatin, point)) return point;
  if (is_in(kFullWidth, point)) point -= kFullWidth.first - U'!';
  for (const Capitals& capitals : kCapitals) {
    if (is_in(capitals.letters, point)) return point + capitals.distance;
  }
  return point;
}

void append(std::string& text, char32_t point) {
  const auto byte = [&text](char32_t value) { text += static_cast<char>(value); };
  const auto rest = [&byte, point](unsigned shift) { byte(0x80 | (point >> shift & 0x3f)); };
  if (point < 0x80) return byte(point);
  if (point < 0x800) {
    byte(0xc0 | point >> 6);
  } else {
    if (point < 0x10000) {
      byte(0xe0 | point >> 12);
    } else {
      byte(0xf0 | point >> 18);
      rest(12);
    }
    rest(6);
  }
  rest(0);
}

}  // namespace

std::string folded_text(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  bool is_between = false;
  for (std::size_t offset = 0; offset < text.size();) {
    const auto decoded = crypto::decode_code_point(text, offset);
    const char32_t point = decoded ? folded(decoded->value) : U' ';
    offset += decoded ? decoded->length : 1;
    if (!is_in(kSmallLatin, point) &&
        std::ranges::any_of(kBlanks, [point](const Range& range) { return is_in(range, point); })) {
      is_between = !out.empty();
      continue;
    }
    if (is_between) out += ' ';
    is_between = false;
    append(out, point);
  }
  return out;
}

}  // namespace circula::node::api
