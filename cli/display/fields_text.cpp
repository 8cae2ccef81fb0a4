#include "cli/display/fields_text.h"

#include <fmt/core.h>
#include <algorithm>

#include "client/text/columns.h"
#include "client/text/date_text.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "ledger/families.h"
#include "ledger/message_view.h"

namespace circula::cli {
namespace {

std::string field_label(std::string_view field) {
  std::string label = term_text(field, "fields");
  if (label != field) return label;
  const std::string_view stem = field.substr(0, field.rfind('_'));
  // Not term_text(), for which "position" is a record's place in its envelope.
  if (field.ends_with("_minor"))
    return tr("{} (minor units)", word_or(Language::kChinese, "fields", stem, code_text(stem)));
  if (field.ends_with("_micros")) return tr("{} (millionths of a minor unit)", term_text(stem, "fields"));
  return field.ends_with("_s") || field.ends_with("_ms") ? term_text(stem, "fields") : label;
}

// The translation of a coded value; empty for any other value.
std::string coded_term(std::string_view field, const boost::json::value& value) {
  if (value.is_bool()) return term_text(boost::json::serialize(value));
  if (value == "" || ((field.ends_with("_s") || field == "until_ms") && value == "0"))
    return term_text("none");
  if (field == "type_name" && value.is_string()) return term_text(value.get_string(), "records");
  if (field == "record_type" && value.is_number()) {
    boost::system::error_code invalid;
    const auto* type = ledger::rule_book().find_record_type(value.to_number<std::uint32_t>(invalid), 1);
    if (!invalid && type != nullptr) return term_text(type->name, "records");
  }
  // These contain a code in some messages and user text in others, so the original stays visible.
  const bool is_ambiguous = field == "reason" || field == "period" || field == "profile";
  if (!value.is_string() || (!is_coded(field) && !is_ambiguous)) return {};
  const std::string_view code = value.get_string();
  if (code == "unspecified" && !is_ambiguous) return tr("not specified");
  if (code == "personal" && field == "personal_information") return tr("ordinary personal information");
  std::string term = term_text(term_word_key(field, code));
  if (field == "kind") term = word_or(output_language(), "subjects", code, term);
  if (term == code_text(code)) return {};
  return is_ambiguous ? with_remark(quoted_text(code), term) : term;
}

// json_view() adds "x" beside the "x_s" or "x_ms" of a point in time.
bool is_readable_time(const boost::json::object& object, const std::string& field) {
  return object.at(field).is_string() && (object.contains(field + "_s") || object.contains(field + "_ms"));
}

struct TranslatedFields {
  std::size_t width;
  std::string currency;
  const NameOf& name_of;

  [[nodiscard]] std::string members(const boost::json::object& object, std::size_t indent) const {
    const TranslatedFields inner{
        width, text_at(object, "currency").empty() ? currency : text_at(object, "currency"), name_of};
    const WordsFor words = field_words(inner.currency, name_of);
    const std::string margin(indent, ' ');
    std::string text;
    for (const auto& [field, value] : object) {
      const bool is_effect_name = field == "name" && object.contains("type") && object.contains("seq");
      auto own =
          is_effect_name ? FieldWords{"name", shown_sentence(effect_term(object))} : words(field, value);
      if (is_readable_time(object, field))
        own = FieldWords{field, date_text(own ? own->text : shown_sentence(value.get_string()))};
      // Elsewhere, "subject" is the title that a record concerns.
      if (field == "subject" && text_at(object, field).find('/') != std::string::npos)
        own = FieldWords{"subject_key", quoted_text(text_at(object, field))};
      if (field == "suite" && value == 1 && object.contains("digest")) own = FieldWords{"suite", "SHA-256"};
      // A time in seconds is omitted only beside its readable form, because signers must see every field.
      if (!own || (own->text.empty() && !object.contains(field.substr(0, field.rfind('_')))))
        text += inner.rows(margin + field_label(field_word_key(object, field)), field, value, indent + 2);
      else if (!own->text.empty())
        text += margin + with_label(field_label(field_word_key(object, own->name)), own->text) + "\n";
    }
    return text;
  }

  [[nodiscard]] std::string rows(const std::string& label, std::string_view field,
                                 const boost::json::value& value, std::size_t indent) const {
    if (const auto* object = value.if_object()) return label + "\n" + members(*object, indent);
    const auto* array = value.if_array();
    if (array == nullptr)
      return with_label(label, scalar_row(field, value, {display_width(label) + 2, indent, width}));
    if (array->empty()) return with_label(label, term_text("none")) + "\n";
    std::vector<std::string> terms;
    for (const boost::json::value& item : *array) terms.push_back(coded_term(field, item));
    if (std::ranges::count(terms, "") == 0) return with_label(label, enumerated(terms)) + "\n";
    std::string text = label + "\n";
    for (std::size_t at = 0; at < array->size(); ++at)
      text += rows(std::string(indent, ' ') + fmt::format("[{}]", at), field, (*array)[at], indent + 2);
    return text;
  }

  static std::string scalar_row(std::string_view field, const boost::json::value& value, const Place& place) {
    if (const std::string term = coded_term(field, value); !term.empty()) return term + "\n";
    std::string plain = text_view(value, place.width);
    const bool needs_quotes = value.is_string() && (ledger::is_text_field(field) || plain.starts_with('"'));
    return needs_quotes ? quoted_rows(value.get_string(), place) + "\n" : plain;
  }
};

}  // namespace

std::string fields_text(const boost::json::object& fields, std::size_t width, std::size_t indent,
                        const std::string& currency, const NameOf& name_of) {
  if (output_language() == Language::kEnglish)
    return text_view(fields, width, indent, field_words(currency, name_of));
  return TranslatedFields{width, currency, name_of}.members(fields, indent);
}

}  // namespace circula::cli
