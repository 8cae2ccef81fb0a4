#include "client/text/document_text.h"

#include <algorithm>
#include <deque>
#include <kainjow/mustache.hpp>
#include <optional>

#include "client/text/amount.h"
#include "client/text/web_files.h"
#include "ledger/format/json_field.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

namespace json = boost::json;
namespace mustache = kainjow::mustache;

// Lets a template read JSON in place. A copy as mustache::data would take several times the memory of the JSON.
class JsonContext final : public mustache::basic_context<std::string> {
 public:
  explicit JsonContext(const json::value& values) { frames_.emplace_back(&values); }

  // A section is entered with the latest answer of get(), or with an item of it.
  void push(const mustache::data* data) override {
    const Frame& outer = frames_.back();
    frames_.emplace_back(data == &*outer.answer ? outer.asked
                                                : &outer.asked->at(data - outer.answer->list_value().data()));
  }
  void pop() override { frames_.pop_back(); }

  const mustache::data* get(const std::string& name) const override {
    Frame& current = frames_.back();
    current.asked = name == "." ? current.value : nullptr;
    for (auto frame = frames_.rbegin(); frame != frames_.rend() && current.asked == nullptr; ++frame)
      current.asked = member(frame->value, name);
    return current.asked == nullptr ? nullptr : &current.answer.emplace(outline_of(*current.asked));
  }
  const mustache::data* get_partial(const std::string&) const override { return nullptr; }

 private:
  struct Frame {
    const json::value* value;
    const json::value* asked = nullptr;
    std::optional<mustache::data> answer = {};
  };

  // `path` has dots between its names.
  static const json::value* member(const json::value* value, std::string_view path) {
    if (value == nullptr || !value->is_object()) return nullptr;
    const std::size_t dot = path.find('.');
    value = value->get_object().if_contains(path.substr(0, dot));
    return dot == std::string_view::npos ? value : member(value, path.substr(dot + 1));
  }

  // Only what the renderer looks at itself: a text, a truth value, or the length of a list.
  static mustache::data outline_of(const json::value& value) {
    if (const auto* text = value.if_string()) return std::string(*text);
    if (const auto* array = value.if_array()) return mustache::list(array->size(), true);
    return value.is_object() || value.as_bool();
  }

  mutable std::deque<Frame> frames_;
};

struct TextSink {
  void operator<<(const std::string& part) { text += part; }
  std::string text;
};

const json::value& all_words() {
  static const json::value words = json::parse(document_file("words.json"));
  return words;
}

}  // namespace

std::string_view document_file(std::string_view name) {
  return web_file("documents/" + std::string(name)).value();
}

std::string filled(std::string_view name, json::object values) {
  mustache::mustache page{std::string(document_file(name))};
  const json::value root(std::move(values));
  JsonContext context(root);
  TextSink sink;
  return std::move(page.render(context, sink).text);
}

std::string_view language_name(Language language) { return language == Language::kChinese ? "zh" : "en"; }

std::string word(Language language, std::string_view list, std::string_view name) {
  return word_or(language, list, name, std::string(name));
}

std::string word_or(Language language, std::string_view list, std::string_view name, std::string otherwise) {
  const json::object& known = all_words().at(language_name(language)).at(list).as_object();
  const json::value* found = known.if_contains(name);
  return found == nullptr ? std::move(otherwise) : std::string(found->as_string());
}

std::string field_word_key(const json::object& message, std::string_view field) {
  const json::value* value = message.if_contains(field);
  for (const json::object* context : {&message, value == nullptr ? nullptr : value->if_object()}) {
    if (context == nullptr) continue;
    for (const auto& member : *context) {
      std::string key = std::string(field) + "/" + std::string(member.key());
      if (!word_or(Language::kChinese, "fields", key, "").empty()) return key;
    }
  }
  return std::string(field);
}

std::string term_word_key(std::string_view field, std::string_view value) {
  const std::string key = std::string(value) + "/" + std::string(field);
  return word_or(Language::kChinese, "terms", key, "").empty() ? std::string(value) : key;
}

std::string word_from_english(Language language, std::string_view list, std::string_view english) {
  for (const auto& entry : all_words().at("en").at(list).as_object()) {
    if (entry.value().as_string() == english) return word(language, list, entry.key());
  }
  return std::string(english);
}

bool is_coded(std::string_view field) {
  return std::ranges::count(all_words().at("coded").as_array(), json::value(field)) != 0;
}

bool is_exclusive_end(std::string_view field) {
  return std::ranges::count(all_words().at("ends").as_array(), json::value(field)) != 0;
}

std::string enum_name(int value, const google::protobuf::EnumDescriptor* type) {
  const auto* known = type->FindValueByNumber(value);
  return known == nullptr ? std::to_string(value) : ledger::enum_text(*known);
}

std::string figure(std::int64_t amount_minor, std::string_view currency) {
  const std::string text = amount_text(amount_minor, currency);
  return text.substr(0, text.size() - currency.size() - 1);
}

std::string day_text(std::uint64_t time_ms) { return ledger::format_time_ms(time_ms).substr(0, 10); }

std::string minute_text(std::uint64_t time_ms) {
  return ledger::format_time_ms(time_ms).substr(0, 16).replace(10, 1, " ");
}

json::object period_values(std::uint64_t from_ms, std::uint64_t to_ms) {
  constexpr std::string_view kMidnight = "T00:00:00+08:00";
  const std::string from = ledger::format_time_ms(from_ms), to = ledger::format_time_ms(to_ms);
  if (from.ends_with(kMidnight) && to.ends_with(kMidnight))
    return {{"first", day_text(from_ms)}, {"last", day_text(to_ms - 1)}};
  return {{"first", from}, {"last", ledger::format_time_ms(to_ms - 1)}};
}

}  // namespace circula::cli
