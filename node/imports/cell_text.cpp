#include "node/imports/cell_text.h"

#include <fmt/core.h>
#include <utf8proc.h>

#include <algorithm>
#include <boost/json.hpp>

#include "crypto/utf8.h"
#include "ledger/values/pi_scan.h"
#include "ledger/values/text.h"
#include "ledger/values/visible_text.h"
#include "node/runtime/unicode_form.h"

namespace circula::node::imports {
namespace {

constexpr std::string_view kMask = "***";

bool is_language(std::string_view tag, std::string_view language) {
  return tag.substr(0, tag.find_first_of("-_")) == language;
}

std::string_view language_tag(const boost::json::value& item) {
  const auto* tag = item.is_object() ? item.get_object().if_contains("@language") : nullptr;
  return tag != nullptr && tag->is_string() ? std::string_view(tag->get_string()) : std::string_view();
}

const boost::json::value* principal_member(const boost::json::object& object, std::string_view language) {
  for (const std::string_view wanted : {language, std::string_view("zh"), std::string_view("en")}) {
    for (const auto& [tag, value] : object) {
      if (is_language(tag, wanted) && !value.is_null() && value != "") return &value;
    }
  }
  for (const std::string_view name : {"@value", "@list", "@set", "name", "title"}) {
    if (const auto* value = object.if_contains(name)) return value;
  }
  // The label of a blank node, such as "_:b1", means nothing outside its file.
  const auto* id = object.if_contains("@id");
  return id != nullptr && id->is_string() && id->get_string().starts_with("_:") ? nullptr : id;
}

bool is_white_space(char32_t point) {
  const auto category = utf8proc_category(static_cast<utf8proc_int32_t>(point));
  return (point >= '\t' && point <= '\r') ||
         (category >= UTF8PROC_CATEGORY_ZS && category <= UTF8PROC_CATEGORY_ZP);
}

bool is_line_break(char32_t point) {
  return (point >= '\n' && point <= '\r') || point == U'\u2028' || point == U'\u2029';
}

struct VisibleText {
  std::string text;
  std::set<std::string> changes;
};

VisibleText visible_text(std::string_view text) {
  VisibleText clean;
  std::u32string gap;  // the white space since the last visible character
  char32_t before = 0;
  for (std::size_t at = 0; at < text.size();) {
    const crypto::CodePoint point = crypto::decode_code_point(text, at).value();
    if (is_white_space(point.value)) {
      gap += point.value;
      before = ' ';
    } else if (ledger::is_forbidden_in_text(point.value) || ledger::is_unseen(point.value, before)) {
      clean.changes.emplace("invisible");
    } else {
      if (!gap.empty() && !clean.text.empty()) {
        clean.text += ' ';
        if (gap != U" ")
          clean.changes.emplace(std::ranges::any_of(gap, is_line_break) ? "line_breaks" : "spaces");
      }
      gap.clear();
      clean.text += text.substr(at, point.length);
      before = point.value;
    }
    at += point.length;
  }
  return clean;
}

// The recursion is bounded by the JSON parser's depth limit.
void collect_texts(const boost::json::value& cell, std::string_view language, std::string_view preferred,
                   CellTexts& out) {
  if (const auto* items = cell.if_array()) {
    out.is_array = true;
    if (items->empty()) return;
    const auto wanted = std::ranges::find_if(
        *items, [&](const auto& item) { return is_language(language_tag(item), language); });
    const std::string_view tag = language_tag(wanted == items->end() ? items->front() : *wanted);
    for (const auto& item : *items) {
      if (language_tag(item).empty() || language_tag(item) == tag)
        collect_texts(item, language, preferred, out);
    }
  } else if (const auto* object = cell.if_object()) {
    const auto* value = preferred.empty() ? nullptr : object->if_contains(preferred);
    if (value == nullptr) value = principal_member(*object, language);
    if (value != nullptr) return collect_texts(*value, language, preferred, out);
    if (!object->empty()) out.is_understood = false;
  } else if (const auto* text = cell.if_string()) {
    if (!visible_text(*text).text.empty()) out.texts.emplace_back(*text);
  } else if (!cell.is_null()) {
    out.texts.push_back(cell.is_double() ? fmt::format("{}", cell.get_double())
                                         : boost::json::serialize(cell));
  }
}

// The scanner reports only where a finding starts.
std::size_t finding_length(std::string_view text, ledger::PersonalData pattern) {
  const auto belongs = [pattern](char c) {
    const bool is_address = pattern == ledger::PersonalData::kEmailAddress;
    const bool is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    return (c >= '0' && c <= '9') || (is_address && is_letter) ||
           std::string_view(is_address ? "._%+-@" : "- ").find(c) != std::string_view::npos;
  };
  constexpr std::size_t kIdentityCardLength = 18;
  if (pattern == ledger::PersonalData::kIdentityCard) return kIdentityCardLength;
  return std::string_view(text.begin(), std::ranges::find_if_not(text, belongs)).find_last_not_of(".- ") + 1;
}

// If the mask at `at` is in the target of a Markdown or HTML link, only the link's label remains.
void remove_masked_link(std::string& text, std::size_t at) {
  constexpr auto kNone = std::string::npos;
  constexpr std::string_view kMailto = "mailto:", kEndTag = "</a>";
  const std::size_t target = text.rfind("](", at), target_end = text.find(')', target);
  const std::size_t tag = text.rfind("<a ", at), tag_end = text.find('>', tag);
  if (const std::size_t label = text.rfind('[', target);
      target_end != kNone && target_end > at && label != kNone) {
    text.erase(target, target_end + 1 - target).erase(label, 1);
  } else if (const std::size_t end = text.find(kEndTag, tag_end); end != kNone && tag_end > at) {
    text.erase(end, kEndTag.size()).erase(tag, tag_end + 1 - tag);
  } else if (std::string_view(text).substr(0, at).ends_with(kMailto)) {
    text.erase(at - kMailto.size(), kMailto.size());
  }
}

}  // namespace

CellTexts cell_texts(const boost::json::value& cell, std::string_view language, std::string_view preferred) {
  CellTexts out;
  collect_texts(cell, language, preferred, out);
  return out;
}

std::string first_text(const boost::json::object& cells, std::string_view column) {
  const auto* cell = cells.if_contains(column);
  const auto texts = cell == nullptr ? std::vector<std::string>() : cell_texts(*cell, "zh").texts;
  return texts.empty() ? "" : texts.front();
}

std::string clean_text(std::string_view text) {
  return normalised(visible_text(text).text, UnicodeForm::kNfc);
}

std::set<std::string> text_changes(std::string_view text) {
  VisibleText visible = visible_text(text);
  if (normalised(visible.text, UnicodeForm::kNfc) != visible.text) visible.changes.emplace("composed");
  return std::move(visible.changes);
}

bool has_chinese(std::string_view text) {
  // The UTF-8 of U+4000 to U+9FFF starts with one of these bytes.
  return text.find_first_of("\xE4\xE5\xE6\xE7\xE8\xE9") != std::string_view::npos;
}

std::vector<std::string> split_items(std::string_view text, std::u32string_view separators) {
  std::vector<std::string> items(1);
  int depth = 0;
  for (std::size_t at = 0; at < text.size();) {
    const crypto::CodePoint point = crypto::decode_code_point(text, at).value();
    if (point.value == U'(' || point.value == U'（') ++depth;
    if (point.value == U')' || point.value == U'）') depth = std::max(depth - 1, 0);
    if (point.value == U'\n' || (depth == 0 && separators.find(point.value) != std::u32string_view::npos)) {
      items.emplace_back();
    } else {
      items.back() += text.substr(at, point.length);
    }
    at += point.length;
  }
  std::erase_if(items, [](const std::string& item) { return visible_text(item).text.empty(); });
  return items;
}

std::vector<std::string> zero_padded_variants(std::string_view text) {
  constexpr std::size_t kDigitsMax = 32;
  if (text.empty() || text.find_first_not_of("0123456789") != std::string_view::npos) return {};
  std::vector<std::string> variants;
  const std::string_view digits = text.substr(std::min(text.find_first_not_of('0'), text.size() - 1));
  for (std::size_t size = digits.size(); size <= kDigitsMax; ++size) {
    if (size != text.size()) variants.push_back(std::string(size - digits.size(), '0').append(digits));
  }
  return variants;
}

std::string shortened(std::string_view text, std::size_t bytes_max) {
  constexpr std::string_view kEllipsis = "…";
  if (text.size() <= bytes_max) return std::string(text);
  std::size_t end = bytes_max - kEllipsis.size();
  while (end > 0 && ((static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U || text[end - 1] == ' ')) --end;
  return std::string(text.substr(0, end)).append(kEllipsis);
}

Redaction redact(std::string& text, std::uint32_t rules) {
  // Each scan reads the whole text, so a text with more findings than this loses its remainder.
  constexpr int kFindingsMax = 32;
  Redaction done;
  for (int count = 1; const auto found = ledger::find_personal_data(rules, text); ++count) {
    const std::size_t length = finding_length(std::string_view(text).substr(found->offset), found->pattern);
    if (done.first.empty()) done.first = text.substr(found->offset, length);
    done.has_cut = count == kFindingsMax && found->offset + length < text.size();
    text.replace(found->offset, done.has_cut ? std::string::npos : length, kMask);
    remove_masked_link(text, found->offset);
  }
  return done;
}

}  // namespace circula::node::imports
