#include "client/text/quoted_text.h"
#include "client/text/language.h"
#include "crypto/utf8.h"

#include <utf8proc.h>

#include <algorithm>
#include <charconv>
#include <span>
#include <vector>

namespace circula::cli {
namespace {

// What is never torn apart at the end of a row.
struct Glyph {
  std::string text;
  std::size_t columns;  // no terminal gives it more
  bool is_blank = false;
};

constexpr std::size_t kMarkerColumns = 2;
constexpr std::size_t kColumnsMin = 12;  // of text in a row, however narrow the terminal is

bool is_blank(char32_t code_point) {
  // Letters and a symbol of Unicode that have no ink.
  constexpr char32_t kFillers[] = {0x115F, 0x1160, 0x2800, 0x3164, 0xFFA0};
  return utf8proc_category(static_cast<utf8proc_int32_t>(code_point)) == UTF8PROC_CATEGORY_ZS ||
         std::ranges::find(kFillers, code_point) != std::end(kFillers);
}

bool is_seen(char32_t code_point) {
  switch (utf8proc_category(static_cast<utf8proc_int32_t>(code_point))) {
    case UTF8PROC_CATEGORY_CC:
    case UTF8PROC_CATEGORY_CF:
    case UTF8PROC_CATEGORY_CN:
    case UTF8PROC_CATEGORY_CO:
    case UTF8PROC_CATEGORY_CS:
    case UTF8PROC_CATEGORY_ZL:
    case UTF8PROC_CATEGORY_ZP:
      return false;
    default:
      return true;
  }
}

Glyph escape(std::string_view before, std::uint32_t number, int base, std::string_view after) {
  char digits[16];
  const auto end = std::to_chars(std::begin(digits), std::end(digits), number, base).ptr;
  std::string text(before);
  std::transform(digits, end, std::back_inserter(text),
                 [](char c) { return c >= 'a' ? static_cast<char>(c - 'a' + 'A') : c; });
  text += after;
  return {text, text.size()};
}

std::vector<Glyph> glyphs_of(std::string_view text, bool in_quotes) {
  std::vector<Glyph> glyphs;
  std::uint32_t blanks = 0;
  for (std::size_t offset = 0; offset < text.size();) {
    const auto point = crypto::decode_code_point(text, offset);
    if (!point) {
      glyphs.push_back(escape("\\x{", static_cast<unsigned char>(text[offset++]), 16, "}"));
      blanks = 0;
      continue;
    }
    const std::string_view bytes = text.substr(offset, point->length);
    offset += point->length;
    if (is_blank(point->value)) {
      if (++blanks > 1) {
        glyphs.back() = escape("\\{", blanks, 10, " blanks}");
      } else if (point->value == U' ' || point->value == U'\u3000') {
        glyphs.push_back({std::string(bytes), bytes.size() == 1 ? 1u : 2u, true});
      } else {
        glyphs.push_back(escape("\\u{", point->value, 16, "}"));
      }
      continue;
    }
    blanks = 0;
    if (!is_seen(point->value)) {
      glyphs.push_back(escape("\\u{", point->value, 16, "}"));
    } else if (in_quotes && (bytes == "\"" || bytes == "\\")) {
      glyphs.push_back({"\\" + std::string(bytes), 2});
    } else {
      glyphs.push_back({std::string(bytes), bytes.size() == 1 ? 1u : 2u});
    }
  }
  return glyphs;
}

// Each `circula ...` becomes one glyph, with the blank behind it.
std::vector<Glyph> with_whole_commands(const std::vector<Glyph>& glyphs) {
  constexpr std::string_view kCommand = "`circula ";
  const auto begins_command = [&](std::size_t at) {
    if (at + kCommand.size() > glyphs.size()) return false;
    return std::ranges::equal(kCommand, std::span(glyphs).subspan(at, kCommand.size()), {}, {},
                              [](const Glyph& glyph) { return glyph.text.front(); });
  };
  std::vector<Glyph> whole;
  for (std::size_t at = 0; at < glyphs.size(); ++at) {
    whole.push_back(glyphs[at]);
    if (!begins_command(at)) continue;
    do {
      ++at;
      whole.back().text += glyphs[at].text;
      whole.back().columns += glyphs[at].columns;
    } while (at + 1 < glyphs.size() && glyphs[at].text != "`");
    if (at + 1 == glyphs.size() || !glyphs[at + 1].is_blank) continue;
    whole.back().text += glyphs[++at].text;
    whole.back().columns += glyphs[at].columns;
    whole.back().is_blank = true;
  }
  return whole;
}

std::string joined(const std::vector<Glyph>& glyphs) {
  std::string text;
  for (const Glyph& glyph : glyphs) text += glyph.text;
  return text;
}

constexpr std::string_view kClosingMarks = "，。：；、）》”？！";

// A Han character or full-width punctuation.
bool is_chinese_glyph(const Glyph& glyph) {
  const auto point = crypto::decode_code_point(glyph.text, 0);
  return point && ((point->value > 0x3000 && point->value <= 0x9FFF) ||
                   (point->value > 0xFF00 && point->value <= 0xFF60));
}

// Chinese has no spaces. It must not break inside a number or a Latin word, or before closing punctuation.
bool may_break_between(const Glyph& before, const Glyph& after) {
  return (before.text.size() > 1 || after.text.size() > 1) && before.text != "（" && before.text != "“" &&
         kClosingMarks.find(after.text) == std::string_view::npos;
}

// Whether a row reads well if it ends before `at`. A number stays with its Chinese unit, as in "1 级".
bool is_natural_break(const std::vector<Glyph>& glyphs, std::size_t at) {
  const Glyph &before = glyphs[at - 1], &after = glyphs[at];
  const auto is_numeral = [](const Glyph& glyph) {
    return glyph.text.back() >= '0' && glyph.text.back() <= '9';
  };
  const bool follows_number = at > 1 && is_numeral(glyphs[at - 2]);
  if (before.is_blank) return !follows_number || !is_chinese_glyph(after);
  return may_break_between(before, after) && is_chinese_glyph(before) &&
         (is_chinese_glyph(after) || (is_numeral(after) && !follows_number) ||
          kClosingMarks.find(before.text) != std::string_view::npos);
}

// The end of the row that begins at `first`: its last natural break, if the rest does not fit.
std::size_t end_of_row(const std::vector<Glyph>& glyphs, std::size_t first, std::size_t columns) {
  std::size_t used = 0, natural_break = first, other_break = first;
  for (std::size_t at = first; at < glyphs.size(); ++at) {
    used += glyphs[at].columns;
    if (at > first && may_break_between(glyphs[at - 1], glyphs[at])) other_break = at;
    if (at > first && is_natural_break(glyphs, at)) natural_break = at;
    if (used > columns && at > first) {
      if (natural_break > first) return natural_break;
      return other_break > first ? other_break : at;
    }
  }
  return glyphs.size();
}

std::string rows(const std::vector<Glyph>& glyphs, const Place& place, std::string_view quote) {
  const auto room = [&](std::size_t column) {
    const std::size_t taken = column + 2 * quote.size();
    return place.width > taken + kColumnsMin ? place.width - taken : kColumnsMin;
  };
  std::string text;
  // Chinese rows often start with an amount, where "+" would read as its sign.
  const char* marker = output_language() == Language::kChinese ? "↳ " : "+ ";
  std::size_t first = 0;
  std::size_t columns = room(place.column);
  do {
    const std::size_t end = end_of_row(glyphs, first, columns);
    if (first > 0) text += "\n" + std::string(place.margin, ' ') + marker;
    text += quote;
    for (; first < end; ++first) text += glyphs[first].text;
    text += quote;
    columns = room(place.margin + kMarkerColumns);
  } while (first < glyphs.size());
  return text;
}

}  // namespace

std::string quoted_text(std::string_view text) { return '"' + joined(glyphs_of(text, true)) + '"'; }

std::string code_text(std::string_view text) {
  constexpr std::size_t kLongest = 24;
  const auto is_plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
           c == '.' || c == '_';
  };
  const bool is_code = !text.empty() && text.size() <= kLongest && std::ranges::all_of(text, is_plain);
  return is_code ? std::string(text) : quoted_text(text);
}

std::string shown_sentence(std::string_view text) { return joined(glyphs_of(text, false)); }

std::string quoted_rows(std::string_view text, const Place& place) {
  return rows(glyphs_of(text, true), place, "\"");
}

std::string sentence_rows(std::string_view text, const Place& place) {
  return rows(glyphs_of(text, false), place, "");
}

std::string advice_rows(std::string_view text, const Place& place) {
  return rows(with_whole_commands(glyphs_of(text, false)), place, "");
}

}  // namespace circula::cli
