#include "ledger/values/visible_text.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <span>

#include "crypto/utf8.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

struct SeenRange {
  char32_t first;
  char32_t last;
};
constexpr std::array<SeenRange, 17> kUnseen{{{0x00a0, 0x00a0},
                                             {0x00ad, 0x00ad},
                                             {0x034f, 0x034f},
                                             {0x115f, 0x1160},
                                             {0x1680, 0x1680},
                                             {0x17b4, 0x17b5},
                                             {0x180b, 0x180f},
                                             {0x2000, 0x200d},
                                             {0x202f, 0x202f},
                                             {0x205f, 0x206f},
                                             {0x2800, 0x2800},
                                             {0x3000, 0x3000},
                                             {0x3164, 0x3164},
                                             {0xfe00, 0xfe0f},
                                             {0xfeff, 0xfeff},
                                             {0xffa0, 0xffa0},
                                             {0xe0000, 0xe0fff}}};

bool is_in(std::span<const SeenRange> ranges, char32_t code_point) {
  return std::ranges::any_of(ranges, [code_point](SeenRange range) {
    return code_point >= range.first && code_point <= range.last;
  });
}

// An emoji may consist of several, joined by U+200D, and U+FE0F after one of them chooses its coloured form.
bool belongs_to_emoji(char32_t code_point, char32_t before) {
  constexpr std::array<SeenRange, 4> kEmoji{
      {{0x203c, 0x203c}, {0x2190, 0x21ff}, {0x2300, 0x2bff}, {0x1f000, 0x1faff}}};
  constexpr char32_t kJoiner = 0x200d, kColoured = 0xfe0f;
  return (code_point == kColoured && is_in(kEmoji, before)) ||
         (code_point == kJoiner && (before == kColoured || is_in(kEmoji, before)));
}

}  // namespace

bool is_unseen(char32_t code_point, char32_t before) {
  const bool is_plain = code_point >= U' ' && code_point <= U'~';
  return !is_plain && is_in(kUnseen, code_point) && !belongs_to_emoji(code_point, before);
}

std::string visible_text(std::string_view text) {
  std::string visible;
  char32_t before = 0;
  for (std::size_t offset = 0; offset < text.size();) {
    const auto point = crypto::decode_code_point(text, offset);
    const char32_t value = point ? point->value : U'\uFFFD';
    const std::size_t length = point ? point->length : 1;
    if (!point || is_forbidden_in_text(value) || is_unseen(value, before)) {
      char name[16];
      std::snprintf(name, sizeof name, "\\u{%04X}", static_cast<unsigned>(value));
      visible += name;
    } else {
      visible += text.substr(offset, length);
    }
    before = value;
    offset += length;
  }
  return visible;
}

}  // namespace circula::ledger
