#include "cli/shell/text_view.h"

#include <algorithm>
#include <boost/json.hpp>
#include <charconv>

#include "client/text/amount.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "ledger/format/subject_key.h"
#include "ledger/message_view.h"
#include "ledger/values/calendar.h"
#include "ledger/values/currency.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"
#include "ledger/values/unit_price.h"

namespace circula::cli {
namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }

// Digests, keys and signatures may be longer than a row: what a terminal makes of them says nothing else.
bool is_hexadecimal(std::string_view text) {
  return !text.empty() &&
         std::ranges::all_of(text, [](char c) { return is_digit(c) || (c >= 'a' && c <= 'f'); });
}

// A colon stands in times alone: "grade:5" is no plain word.
bool is_plain_word(std::string_view text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    const bool is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    const bool in_time =
        c == ':' && at > 0 && at + 1 < text.size() && is_digit(text[at - 1]) && is_digit(text[at + 1]);
    if (!is_letter && !is_digit(c) && !in_time &&
        std::string_view("_-+./@").find(c) == std::string_view::npos)
      return false;
  }
  return !text.empty();
}

// Ids of the ledger's own that stand in fields for text.
bool is_id(std::string_view text) {
  return ledger::check_oid(text) || ledger::parse_object_name(text) || ledger::is_subject_key(text);
}

// `is_text`: of a field that holds what the author of a record wrote.
std::string scalar(const boost::json::value& value, const Place& place, bool is_text) {
  if (!value.is_string()) return boost::json::serialize(value);
  const std::string_view text = value.get_string();
  if (!is_text && is_hexadecimal(text)) return std::string(text);
  const bool is_plain = is_id(text) || (!is_text && is_plain_word(text));
  return is_plain && place.column + text.size() <= place.width ? std::string(text) : quoted_rows(text, place);
}

// Without a container in it.
bool is_flat(const boost::json::value& value) {
  const auto* array = value.if_array();
  return !value.is_structured() || (value.is_object() && value.get_object().empty()) ||
         (array != nullptr &&
          std::ranges::none_of(*array, [](const auto& item) { return item.is_structured(); }));
}

std::string in_one_row(const boost::json::value& value, const Place& place, bool is_text) {
  const auto* array = value.if_array();
  if (array == nullptr) return value.is_object() ? "none" : scalar(value, place, is_text);
  std::string text;
  Place next = place;
  for (const boost::json::value& item : *array) {
    if (!text.empty()) text += ", ";
    next.column = place.column + text.size();
    text += scalar(item, next, is_text);
  }
  return text.empty() ? "none" : text;
}

struct Margins {
  std::size_t width;
  const WordsFor* words;      // null: none
  std::string_view currency;  // of the amounts; empty: not known
};

// The currency of an object's amounts: its own, else that of what it stands in.
std::string_view currency_in(const boost::json::object& object, std::string_view outside) {
  const auto* own = object.if_contains("currency");
  // A tariff is in the currency of the offer beside it.
  if (const auto* offer = object.if_contains("offer");
      own == nullptr && offer != nullptr && offer->is_object())
    own = offer->get_object().if_contains("currency");
  if (own == nullptr || !own->is_string()) return outside;
  const std::string_view code = own->get_string();
  return ledger::currency_decimals(code) ? code : std::string_view{};
}

std::optional<std::int64_t> whole_number(const boost::json::value& value) {
  if (value.is_number()) {
    boost::system::error_code other;
    const auto number = value.to_number<std::int64_t>(other);
    return other ? std::nullopt : std::optional(number);
  }
  if (!value.is_string()) return std::nullopt;
  const std::string_view text = value.get_string();
  std::int64_t number = 0;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
  return read.ec == std::errc() && read.ptr == text.data() + text.size() ? std::optional(number)
                                                                         : std::nullopt;
}

// " (9,000,000.00 CNY)" behind minor units and unit prices; nothing behind all else.
std::string readable_amount(std::string_view name, const boost::json::value& value,
                            std::string_view currency) {
  const auto number = whole_number(value);
  if (currency.empty() || !value.is_string() || !number) return {};
  if (name.ends_with("_micros")) return " (" + ledger::unit_price_text(*number, currency) + ")";
  return name.ends_with("_minor") ? " (" + amount_text(*number, currency) + ")" : std::string{};
}

// " (2026-05-01T00:00:00+08:00)" behind a moment in seconds or milliseconds, " (none)" behind an empty one; nothing
// behind all else, such as a length of time.
std::string readable_time(std::string_view name, const boost::json::value& value,
                          const boost::json::object& beside) {
  constexpr std::int64_t kFirst = 1'000'000'000;  // no period is as long, and no record as old
  const bool in_ms = name.ends_with("_ms");
  if (!in_ms && !name.ends_with("_s")) return {};
  if (beside.contains(name.substr(0, name.rfind('_')))) return {};  // in a row of its own
  const auto number = whole_number(value);
  if (number == 0) return tr(" (none)");
  if (!number || *number < (in_ms ? 1000 * kFirst : kFirst)) return {};
  return " (" +
         (in_ms ? ledger::format_time_ms(static_cast<std::uint64_t>(*number))
                : ledger::format_time(*number)) +
         ")";
}

std::string view(const boost::json::value& value, const Margins& margins, std::size_t indent, bool is_text);

// `name` with the value behind it, where that fits, else below it.
std::string named(const std::string& name, const boost::json::value& value, const Margins& margins,
                  std::size_t indent, bool is_text) {
  const std::size_t width = margins.width;
  if (is_flat(value)) {
    const std::string head = name + (name.ends_with(']') ? " " : ": ");
    const std::string text = in_one_row(value, {head.size(), indent + 2, width}, is_text);
    const bool fits = text.find('\n') == std::string::npos && head.size() + text.size() <= width;
    if (fits || !value.is_array() || value.get_array().size() < 2) return head + text + "\n";
  }
  return name + "\n" + view(value, margins, indent + 2, is_text);
}

std::string view(const boost::json::value& value, const Margins& margins, std::size_t indent, bool is_text) {
  const std::string margin(indent, ' ');
  std::string text;
  if (const auto* array = value.if_array(); array != nullptr && !array->empty()) {
    for (std::size_t at = 0; at < array->size(); ++at)
      text += named(margin + "[" + std::to_string(at) + "]", (*array)[at], margins, indent, is_text);
    return text;
  }
  const auto* object = value.if_object();
  if (object == nullptr || object->empty())
    return margin + in_one_row(value, {indent, indent + 2, margins.width}, is_text) + "\n";
  const Margins inside{margins.width, margins.words, currency_in(*object, margins.currency)};
  for (const auto& [key, item] : *object) {
    if (const auto own = margins.words == nullptr ? std::nullopt : (*margins.words)(key, item)) {
      if (!own->text.empty()) text += margin + own->name + ": " + own->text + "\n";
      continue;
    }
    const std::string name = is_plain_word(key) ? std::string(key) : quoted_text(key);
    text += named(margin + name, item, inside, indent, ledger::is_text_field(key));
    text.insert(text.size() - 1,
                readable_amount(key, item, inside.currency) + readable_time(key, item, *object));
  }
  return text;
}

}  // namespace

std::string text_view(const boost::json::value& value, std::size_t width, std::size_t indent) {
  return view(value, {width, nullptr, {}}, indent, false);
}

std::string text_view(const boost::json::value& value, std::size_t width, std::size_t indent,
                      const WordsFor& words) {
  return view(value, {width, &words, {}}, indent, false);
}

}  // namespace circula::cli
