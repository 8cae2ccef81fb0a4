#include "cli/summaries/summary.h"

#include <fmt/format.h>
#include <re2/re2.h>
#include <algorithm>
#include <boost/json.hpp>
#include <charconv>

#include "client/nodes/names.h"
#include "client/text/amount.h"
#include "client/text/date_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "client/text/web_files.h"
#include "crypto/encoding.h"
#include "ledger/families.h"
#include "ledger/message_view.h"
#include "ledger/values/currency.h"
#include "ledger/values/organisation_code.h"
#include "ledger/values/unit_price.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

// The lists of words.json that are formats.
constexpr std::string_view kLabelLists[] = {"purposes", "categories",   "accounts",
                                            "subjects", "task_actions", "task_outcomes"};

const json::object& summary_table(std::string_view name) {
  static const json::value catalogue = json::parse(web_file("summaries.json").value());
  return object_at(catalogue.as_object(), name);
}

std::string_view summary_language() { return output_language() == Language::kChinese ? "zh" : "en"; }

std::string_view template_of(const json::value& entry) {
  return entry.at(entry.as_object().contains(summary_language()) ? summary_language() : "en").as_string();
}

// The position of `wanted` outside nested braces, or the size of the text.
std::size_t find_unnested(std::string_view text, char wanted) {
  std::size_t at = 0;
  for (int depth = 0; at < text.size() && (depth > 0 || text[at] != wanted); ++at)
    depth += text[at] == '{' ? 1 : text[at] == '}' ? -1 : 0;
  return at;
}

std::string_view text_after(std::string_view text, std::size_t at) {
  return at < text.size() ? text.substr(at + 1) : std::string_view();
}

json::value value_at_path(const json::value& scope, std::string_view path) {
  if (path.empty()) return scope;
  const std::size_t dot = path.find('.');
  const std::string_view key = path.substr(0, dot);
  const json::value* field =
      scope.is_array() && key == "0" ? scope.get_array().if_contains(0) : object_in(scope).if_contains(key);
  return field == nullptr ? json::value() : value_at_path(*field, text_after(path, dot));
}

std::string scalar_of(const json::value& value) { return text_at(json::object{{"value", value}}, "value"); }

// `test` is "", "=value" or "=*suffix". A node's view of a subject includes default values.
bool passes_test(const json::value& value, std::string_view path, std::string_view test) {
  const std::string text = scalar_of(value);
  if (test.starts_with("=*")) return text.ends_with(test.substr(2));
  if (!test.empty()) return text == test.substr(1);
  if (value.is_bool()) return value.get_bool();
  return value.is_structured() || !(text.empty() || (text == "0" && path.ends_with("_minor")));
}

std::string subject_of_object(ledger::ObjectKind kind, const ledger::ObjectId& id) {
  return subject_kind(ledger::object_text(kind, id)).value() + "/" + crypto::to_hex(id.view());
}

struct SummaryRenderer {
  const SummarySource& source;
  std::string currency;
  bool currency_unverified = false;
  bool requires_amounts = false;  // otherwise a missing amount is 0, as in a record's body

  [[nodiscard]] SubjectState state(const std::string& subject) const {
    return source.state ? source.state(subject) : SubjectState();
  }

  [[nodiscard]] std::string render(std::string_view text, const json::value& scope) const {
    const std::size_t open = text.find('{');
    if (open == std::string_view::npos) return std::string(text);
    const std::string_view rest = text.substr(open + 1);
    const std::size_t close = find_unnested(rest, '}');
    const std::string head = std::string(text.substr(0, open)) + tag(rest.substr(0, close), scope);
    return head + render(text_after(rest, close), scope);
  }

  [[nodiscard]] std::string tag(std::string_view text, const json::value& scope) const {
    const std::string_view path = text.substr(0, text.find_first_of(":=?")), rest = text.substr(path.size());
    const json::value value = value_at_path(scope, path);
    if (rest.empty() || rest.front() == ':') return format(text_after(rest, 0), value);
    const std::string_view test = rest.substr(0, rest.find('?')), branches = text_after(rest, test.size());
    const std::size_t bar = find_unnested(branches, '|');
    return render(passes_test(value, path, test) ? branches.substr(0, bar) : text_after(branches, bar),
                  scope);
  }

  [[nodiscard]] std::string phrase(std::string_view name, const json::value& value = {}) const {
    const std::string own = text_at(object_in(value), "currency");
    return (own.empty() ? *this : SummaryRenderer{source, own, false, requires_amounts})
        .render(template_of(summary_table("phrases").at(name)), value);
  }

  [[nodiscard]] std::string format(std::string_view name, const json::value& value) const {
    if (value.is_array() || name.ends_with(';')) return list(name, value);
    std::string text = scalar_of(value);
    std::int64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    const bool is_amount = name == "money" || name == "unit_price" || name == "yuan" || name == "calls";
    if (is_amount && (requires_amounts || !value.is_null()) && text != std::to_string(number))
      return tr("[missing or malformed amount]");
    if (name.empty()) return quoted_text(text);
    if (name == "raw") return text;
    if (name == "code") return code_text(text);
    if (name == "number") return code_text(text.empty() ? "0" : text);
    if (name == "hex") return code_text(text.substr(0, 16)) + "…";
    if (name == "count") return fmt::format("{}", fmt::group_digits(number));
    if (std::ranges::count(kLabelLists, name) != 0) return label(name, text, code_text(text));
    if (name == "term") return term(text);
    if (name == "org") return organisation(text);
    if (name == "id") return object(text);
    if (name == "money") return money(number);
    if (name == "unit_price") return money(number, "micros", ledger::unit_price_text);
    if (name == "yuan") return SummaryRenderer{source, "CNY"}.money(number);
    if (name == "percent") return fmt::format("{}%", static_cast<double>(number) / 10'000);
    if (name == "duration") return duration(number);
    static const RE2 date(R"(\d{4}-\d\d-\d\d)");
    if (name == "date") return RE2::FullMatch(text, date) ? date_text(text) : quoted_text(text);
    if (name == "time" || name == "time_ms" || name == "end" || name == "month") {
      constexpr std::int64_t kYear2000 = 946'684'800, kYear10000 = 253'402'271'999;
      const std::int64_t seconds = name == "time_ms" ? number / 1000 : number;
      if (seconds < kYear2000 || seconds > kYear10000) return format("number", value);
      if (name == "month") return ledger::month_key(seconds);
      const std::string iso = name == "end" ? last_valid_text(seconds) : ledger::format_time(seconds);
      return date_text(name == "time" ? iso.substr(0, iso.find("T00:00:00")) : iso);
    }
    if (name == "digest") {
      const auto typed = source.texts.find(text_at(object_in(value), "digest"));
      return typed == source.texts.end() ? phrase("hashed", value) : quoted_text(typed->second);
    }
    if (name == "record_type") {
      const auto* type = ledger::rule_book().find_record_type(static_cast<std::uint32_t>(number), 1);
      if (type == nullptr) return std::to_string(number);
      return fmt::format("{} ({})", term_text(type->name, "records"), number);
    }
    return phrase(name, value);
  }

  [[nodiscard]] std::string list(std::string_view name, const json::value& items) const {
    if (!items.is_array()) return {};
    std::string text, separator;
    for (const json::value& item : items.get_array()) {
      text += separator + format(name.substr(0, name.find(';')), item);
      separator = phrase(name.ends_with(';') ? "semicolon" : "comma");
    }
    return text;
  }

  static std::string label(std::string_view list, const std::string& code, const std::string& otherwise) {
    static const json::value words = json::parse(web_file("documents/words.json").value());
    const std::string known = text_at(words.at(summary_language()).at(list).as_object(), code);
    return known.empty() ? otherwise : known;
  }

  [[nodiscard]] std::string term(std::string text) const {
    if (summary_table("phrases").contains("term." + text)) return phrase("term." + text);
    std::string known = label("terms", text, "");
    if (!known.empty()) return known;
    if (code_text(text) != text) return quoted_text(text);
    std::ranges::replace(text, '_', ' ');
    return text;
  }

  // Empty if the subject has no known name.
  [[nodiscard]] std::string named(const std::string& id, const std::string& subject,
                                  std::string_view path) const {
    const SubjectState found = state(subject);
    const std::string name = scalar_of(value_at_path(found.fields, path));
    if (name.empty()) return {};
    return found.unverified ? phrase("unverified", {{"signed", id}, {"reported", quoted_text(name)}})
                            : phrase("named", {{"name", name}, {"id", id}});
  }

  [[nodiscard]] std::string organisation(const std::string& oid) const {
    if (!ledger::check_oid(oid)) return quoted_text(oid);
    if (std::string alias = source.alias ? source.alias(oid) : oid; alias != oid) return alias;
    const std::string name = named(oid, "org/" + oid, "profile.name");
    return name.empty() ? oid : name;
  }

  [[nodiscard]] std::string object(const std::string& id) const {
    using enum ledger::ObjectKind;
    const auto parsed = ledger::parse_object_name(id);
    if (!parsed) return code_text(id);
    if (parsed->kind == kCatalogue || parsed->kind == kShare) {
      for (const char* path : {"name", "content.name", "proposed.name"}) {
        std::string name = named(short_id(id), subject_of_object(parsed->kind, parsed->id), path);
        if (!name.empty()) return name;
      }
    }
    if (parsed->kind != kAsset && parsed->kind != kProduct) return short_id(id);
    // The bytes of a record do not distinguish an asset from a product.
    for (const auto kind : {parsed->kind, parsed->kind == kAsset ? kProduct : kAsset}) {
      std::string name =
          named(short_id(ledger::object_text(kind, parsed->id)), subject_of_object(kind, parsed->id),
                kind == kAsset ? "description.title" : "title");
      if (!name.empty()) return name;
    }
    return short_id(id);
  }

  // A record names only its author's key.
  [[nodiscard]] json::object author(const ledger::proto::Record& record) const {
    const std::string key = crypto::to_hex(crypto::as_bytes(record.author()));
    const SubjectState found = state("key/" + key);
    return {{"key", key}, {"oid", text_at(found.fields, "oid")}, {"unverified", found.unverified}};
  }

  [[nodiscard]] std::string money(std::int64_t minor, std::string_view unit = "minor_units",
                                  decltype(amount_text)* to_text = amount_text) const {
    std::string count = phrase(unit, {{"count", minor}, {"currency", currency_unverified ? "" : currency}});
    if (!ledger::currency_decimals(currency)) return count;
    const std::string text = to_text(minor, currency);
    const std::string amount =
        phrase("amount", {{"figure", text.substr(0, text.find(' '))}, {"currency", currency}});
    return currency_unverified ? phrase("unverified", {{"signed", count}, {"reported", amount}}) : amount;
  }

  [[nodiscard]] std::string duration(std::int64_t ms) const {
    constexpr std::int64_t kDayMs = 86'400'000;
    if (ms % kDayMs == 0 && ms > 3 * kDayMs) return phrase("days", ms / kDayMs);
    for (const auto& [unit, size] : {std::pair("hours", 3'600'000), {"minutes", 60'000}, {"seconds", 1000}}) {
      if (ms % size == 0) return phrase(unit, ms / size);
    }
    return phrase("milliseconds", ms);
  }
};

}  // namespace

Summary words_of(const ledger::proto::Record& record, const SummarySource& source) {
  const json::object view =
      ledger::body_view(record.type(), record.version(), crypto::as_bytes(record.body()));
  const json::object &entries = summary_table("records"), &body = object_at(view, "fields");
  std::string key = fmt::format("{}/{}", text_at(view, "name"), record.version());
  json::object fields = body;
  for (const auto& [name, operation] : body) {
    if (!entries.contains(key + "." + std::string(name))) continue;
    key += "." + std::string(name);
    fields.erase(name);
    for (const auto& [field, value] : object_in(operation)) fields[field] = value;
  }
  const json::object& entry = object_at(entries, key);
  if (entry.empty() || !view.contains("fields")) return {};

  SummaryRenderer renderer{source, text_at(fields, "currency")};
  if (renderer.currency.empty()) renderer.currency = text_at(object_at(fields, "offer"), "currency");
  const std::string about = text_at(entry, "about");
  const auto id = ledger::parse_object_name(text_at(fields, about));
  const SubjectState related = id ? renderer.state(subject_of_object(id->kind, id->id)) : SubjectState();
  if (renderer.currency.empty()) {
    renderer.currency = text_at(related.fields, "currency");
    renderer.currency_unverified = related.unverified;
  }
  const bool is_by_agent = record.delegation().size() == ledger::ShortId::kSize;
  const std::string_view sentence = template_of(entries.at(key));
  json::object scope = fields;
  if (is_by_agent || sentence.find("{author:") != std::string_view::npos)
    scope["author"] = renderer.author(record);
  std::string text = renderer.render(sentence, scope);
  if (is_by_agent) {
    const auto mandate =
        ledger::object_text(ledger::ObjectKind::kMandate, ledger::short_id(record.delegation()));
    text += renderer.phrase(
        "agency", {{"author", scope["author"]}, {"principal", record.on_behalf()}, {"mandate", mandate}});
  }
  if (!related.fields.empty()) {
    const json::object context{{"text", renderer.phrase("about." + about, related.fields)},
                               {"unverified", related.unverified}};
    text += renderer.phrase("context", context);
  }
  return {std::move(text), std::move(key), std::move(scope), flag_at(entry, "routine") && !is_by_agent};
}

bool has_summary_phrase(std::string_view name) { return summary_table("phrases").contains(name); }

std::string summary_phrase(std::string_view format, const json::value& value, const SummarySource& source,
                           const std::string& currency) {
  // These consequences contain ledger messages, which omit 0.
  static const RE2 omits_zero(R"(consequence\.(attestation|deposit|policy|tariff|terms))");
  const bool requires_amounts =
      format.starts_with("consequence.") && !RE2::FullMatch(std::string(format), omits_zero);
  return SummaryRenderer{source, currency, false, requires_amounts}.format(format, value);
}

}  // namespace circula::cli
