#include "client/text/terms.h"

#include <fmt/core.h>
#include <algorithm>

#include "client/text/columns.h"
#include "client/text/document_text.h"
#include "client/text/json_fields.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "ledger/families.h"

namespace circula::cli {
namespace {

bool prints_chinese() { return output_language() == Language::kChinese; }

// Names that no document uses, mostly from the node's responses. Each is a catalogue key, "list:name".
constexpr std::string_view kTerminalTerms[] = {"fields:author",
                                               "fields:body",
                                               "fields:bytes",
                                               "fields:count",
                                               "fields:created_at",
                                               "fields:detail",
                                               "fields:effects",
                                               "fields:effects_root",
                                               "fields:envelope",
                                               "fields:expects",
                                               "fields:expires_at",
                                               "fields:field",
                                               "fields:fields",
                                               "fields:final",
                                               "fields:height",
                                               "fields:history",
                                               "fields:history_root",
                                               "fields:href",
                                               "fields:index",
                                               "fields:key",
                                               "fields:last",
                                               "fields:nonce",
                                               "fields:on_behalf",
                                               "fields:outcome",
                                               "fields:paid_to",
                                               "fields:position",
                                               "fields:proof",
                                               "fields:receipt",
                                               "fields:record",
                                               "fields:retryable",
                                               "fields:seq",
                                               "fields:signers",
                                               "fields:subject_hash",
                                               "fields:subject_key",
                                               "fields:transfer_reference",
                                               "fields:type_name",
                                               "fields:type_version",
                                               "fields:withheld",
                                               "terms:description",
                                               "terms:final",
                                               "terms:objection",
                                               "terms:record",
                                               "terms:rights",
                                               "terms:unknown",
                                               "terms:year"};

}  // namespace

std::string term_text(std::string_view name, std::string_view list) {
  if (!prints_chinese()) return code_text(name);
  const std::string key = fmt::format("{}:{}", list, name);
  if (std::ranges::count(kTerminalTerms, key) != 0) return translated(UserMessage(key));
  return word_or(Language::kChinese, list, name, code_text(name));
}

std::string labelled_code(std::string_view list, std::string_view code) {
  const std::string label = word_or(output_language(), list, code, "");
  return label.empty() ? code_text(code) : with_remark(label, code_text(code));
}

std::string effect_term(const boost::json::object& effect) {
  std::string name = text_at(effect, "name");
  const auto* type =
      ledger::rule_book().find_effect_type(static_cast<std::uint16_t>(number_at(effect, "type")));
  if (type == nullptr || !prints_chinese()) return name;
  return word_or(Language::kChinese, "events", type->fields()->name(), std::move(name));
}

std::string right_heading(char letter) {
  const std::string code(1, letter);
  return with_remark(as_sentence(word(output_language(), "rights", code)), code);
}

std::string enumerated(const std::vector<std::string>& items) {
  const char* separator = prints_chinese() ? "、" : ", ";
  std::string text;
  for (const std::string& item : items) text += (text.empty() ? "" : separator) + item;
  return text;
}

std::string with_label(const std::string& label, const std::string& value) {
  return label + (prints_chinese() ? "：" : ": ") + value;
}

std::string with_remark(const std::string& text, const std::string& remark) {
  return prints_chinese() ? text + "（" + remark + "）" : text + " (" + remark + ")";
}

std::string as_sentence(std::string text) {
  if (prints_chinese()) return text;  // a leading Latin letter belongs to an id
  if (text.front() >= 'a' && text.front() <= 'z') text.front() = static_cast<char>(text.front() - 'a' + 'A');
  return text;
}

void right_align_column(std::vector<std::vector<std::string>>& rows, std::size_t column) {
  std::size_t width = 0;
  for (const auto& row : rows) width = std::max(width, display_width(row[column]));
  for (auto& row : rows) row[column] = align_right(row[column], width);
}

}  // namespace circula::cli
