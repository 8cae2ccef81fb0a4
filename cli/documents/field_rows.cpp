#include "cli/documents/field_rows.h"

#include <algorithm>

#include "cli/display/known_names.h"
#include "cli/display/subject_words.h"
#include "client/text/amount.h"
#include "client/text/document_text.h"
#include "client/text/end_text.h"
#include "crypto/encoding.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"
#include "ledger/values/visible_text.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

class Rows {
 public:
  Rows(const std::string& currency, const Beside& beside) : currency_(currency), beside_(beside) {}

  void add(const json::object& view, const std::string& before) {
    for (const auto& [name, value] : view) {
      if (is_beside_its_text(name, view)) continue;
      const std::string field(name), key = field_word_key(view, name);
      if (beside_.version > 1 && is_exclusive_end(field) && view.contains(field + "_s")) {
        rows_.push_back(json::object{{"field", before + field_word(key)},
                                     {"text", end_instant_text(signed_at(view, field + "_s"))}});
      } else {
        add(key, value, before, "");
      }
    }
  }
  [[nodiscard]] json::array take() { return std::move(rows_); }

 private:
  // "created_at" has the time of "created_at_ms".
  static bool is_beside_its_text(std::string_view name, const json::object& view) {
    return (name.ends_with("_ms") && view.contains(name.substr(0, name.size() - 3))) ||
           (name.ends_with("_s") && view.contains(name.substr(0, name.size() - 2)));
  }

  // `place`: " 2" of the second in a list.
  void add(std::string name, const json::value& value, const std::string& before, const std::string& place) {
    if (const auto* object = value.if_object()) {
      const std::string_view comma = beside_.language == Language::kChinese ? "，" : ", ";
      return add(*object, before + field_word(name) + place + std::string(comma));
    }
    if (const auto* array = value.if_array()) {
      for (std::size_t at = 0; at < array->size(); ++at)
        add(name, (*array)[at], before, " " + std::to_string(at + 1));
      return;
    }
    const std::string text = value.is_string() ? std::string(value.get_string()) : json::serialize(value);
    const bool is_term = value.is_bool() || is_coded(name);
    const std::string term = is_term ? word_or(beside_.language, "terms", term_word_key(name, text), "") : "";
    json::object row = term.empty() ? content(name, text) : json::object{{"text", term}};
    row["field"] = before + field_word(name) + place;
    rows_.push_back(std::move(row));
  }

  // Takes the unit out of the name when it stands in the text.
  json::object content(std::string& name, const std::string& text) const {
    constexpr std::string_view kMinor = "_minor", kPpm = "ppm";
    if (name.ends_with(kMinor) && !currency_.empty()) {
      if (const auto minor = number(text)) {
        name.resize(name.size() - kMinor.size());
        return {{"text", amount_text(*minor, currency_)}};
      }
    }
    if (name.ends_with(kPpm)) {
      if (const auto ppm = number(text)) {
        name = name == kPpm ? "share" : name.substr(0, name.size() - kPpm.size() - 1);
        return {{"text", share_text(static_cast<std::uint64_t>(*ppm))}};
      }
    }
    if (ledger::check_oid(text) || ledger::parse_object_name(text))
      return {{"named", named(text, beside_.details.names)}};
    const bool is_plain = std::ranges::all_of(text, [](char c) {
      return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
             std::string_view("._:/+=@-").find(c) != std::string_view::npos;
    });
    if (is_plain) return {{"text", text}};
    return {{"quoted", ledger::visible_text(text)}};
  }

  static std::optional<std::int64_t> number(std::string_view text) {
    const bool is_negative = text.starts_with('-');
    const auto value = crypto::u64_from_decimal(text.substr(is_negative ? 1 : 0));
    if (!value || *value > static_cast<std::uint64_t>(INT64_MAX)) return std::nullopt;
    return is_negative ? -static_cast<std::int64_t>(*value) : static_cast<std::int64_t>(*value);
  }

  // "open until" of "open_until"
  [[nodiscard]] std::string field_word(const std::string& name) const {
    std::string in_words = name.substr(0, name.find('/'));
    std::ranges::replace(in_words, '_', ' ');
    return word_or(beside_.language, "fields", name, std::move(in_words));
  }

  const std::string& currency_;
  const Beside& beside_;
  json::array rows_;
};

}  // namespace

json::array field_rows(const json::object& view, const std::string& currency, const Beside& beside) {
  Rows rows(currency, beside);
  rows.add(view, "");
  return rows.take();
}

}  // namespace circula::cli
