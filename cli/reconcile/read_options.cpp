#include "cli/reconcile/read_options.h"

#include <fmt/core.h>
#include <algorithm>
#include <boost/json.hpp>

#include "cli/shell/local_file.h"
#include "cli/tables/refusal.h"
#include "cli/tables/vocabulary.h"
#include "crypto/encoding.h"
#include "crypto/utf8.h"
#include "ledger/values/currency.h"
#include "ledger/values/nearest_name.h"

namespace circula::cli::bank {
namespace {

template <class Value>
struct Setting {
  std::string_view key;  // in a profile
  std::string_view option;
  Value ReadOptions::*value;
};
constexpr Setting<std::string> kTextSettings[] = {
    {"date_order", "date-order", &ReadOptions::date_order},
    {"decimal_mark", "decimal-mark", &ReadOptions::decimal_mark},
    {"debit_sign", "debit-sign", &ReadOptions::debit_sign},
    {"account", "account", &ReadOptions::account},
    {"sheet", "sheet", &ReadOptions::sheet}};
using MapSetting = Setting<std::map<std::string, std::string>>;
constexpr MapSetting kMapSettings[] = {{"columns", "column", &ReadOptions::columns},
                                       {"meanings", "meaning", &ReadOptions::meanings}};

bool belongs_to(std::string_view table, const std::string& meaning) {
  if (table == "currencies") return ledger::currency_decimals(meaning).has_value();
  return std::ranges::count(tables::meanings_of(table), meaning) > 0;
}

Error invalid_option(std::string_view option, const std::string& expected, const std::string& found) {
  return error(Code::E_USAGE,
               fmt::format("--{} requires {}, not {}", option, expected, tables::excerpt(found)));
}

Result<ReadOptions> validated(ReadOptions options) {
  if (crypto::first_invalid_utf8(boost::json::serialize(profile_json(options))))
    return error(Code::E_USAGE, "an option is not valid UTF-8; set the terminal's encoding to UTF-8");
  if (!ledger::currency_decimals(options.currency))
    return invalid_option("currency", "an ISO 4217 code such as CNY", options.currency);
  for (const auto& [key, option, value] : kTextSettings) {
    const auto choices = tables::choices_of(key);
    if (!(options.*value).empty() && !choices.empty() && std::ranges::count(choices, options.*value) == 0)
      return invalid_option(option, fmt::format("one of {}", tables::excerpts(choices)), options.*value);
  }
  for (const auto& [role, heading] : options.columns) {
    if (belongs_to("headings", role)) continue;
    Error unknown = invalid_option(
        "column", fmt::format("one of the names {}", tables::excerpts(tables::meanings_of("headings"))),
        role);
    unknown.detail += ledger::nearest_name_hint(role, tables::meanings_of("headings"));
    return unknown;
  }
  for (const auto& [text, meaning] : options.meanings) {
    if (!belongs_to("directions", meaning) && !belongs_to("statuses", meaning) &&
        !belongs_to("currencies", meaning))
      return invalid_option("meaning", "credit, debit, booked, unbooked or a currency code", meaning);
  }
  return options;
}

Result<ReadOptions> load_profile(const std::string& path) {
  const auto file = read_json(path);
  if (!file) return file.error();
  auto options = parse_profile(*file);
  return options ? options : error(options.error().code, path + ": " + options.error().detail);
}

}  // namespace

std::string ReadOptions::meaning(std::string_view table, std::string_view text) const {
  for (const auto& [word, given] : meanings) {
    if (tables::normalized(word) == tables::normalized(text) && belongs_to(table, given)) return given;
  }
  return table == "currencies" ? tables::currency_named(text) : tables::find_word(table, text).meaning;
}

Result<ReadOptions> parse_profile(const boost::json::value& profile) {
  if (!profile.is_object())
    return error(Code::E_USAGE, "this is not a profile; create one with --save-profile");
  ReadOptions options;
  for (const auto& entry : profile.get_object()) {
    const std::string_view key = entry.key();
    const Error invalid = error(
        Code::E_USAGE,
        fmt::format("the setting {} is unknown or has the wrong type; create the profile with --save-profile",
                    tables::excerpt(key)));
    const auto* text = std::ranges::find(kTextSettings, key, &Setting<std::string>::key);
    if (text != std::end(kTextSettings) && entry.value().is_string()) {
      options.*text->value = entry.value().get_string();
      continue;
    }
    const auto* map = std::ranges::find(kMapSettings, key, &MapSetting::key);
    if (map == std::end(kMapSettings) || !entry.value().is_object()) return invalid;
    for (const auto& [name, value] : entry.value().get_object()) {
      if (!value.is_string()) return invalid;
      (options.*map->value)[name] = value.get_string();
    }
  }
  return validated(std::move(options));
}

Result<ReadOptions> read_options(const Arguments& arguments) {
  auto loaded = arguments.has("profile") ? load_profile(arguments.text("profile")) : ReadOptions{};
  if (!loaded) return loaded;
  ReadOptions options = std::move(*loaded);
  options.currency = arguments.text("currency", options.currency);
  for (const auto& [key, option, value] : kTextSettings)
    options.*value = arguments.text(option, options.*value);
  for (const auto& [key, option, value] : kMapSettings) {
    for (const std::string& pair : arguments.list(option)) {
      const std::size_t equals = pair.find('=');
      if (equals == std::string::npos) return invalid_option(option, "NAME=VALUE", pair);
      (options.*value)[pair.substr(0, equals)] = pair.substr(equals + 1);
    }
  }
  for (const std::string& text : arguments.list("skip-row")) {
    const auto row = crypto::u64_from_decimal(text);
    if (!row) return invalid_option("skip-row", "a row number", text);
    options.skip_rows.insert(*row);
  }
  return validated(std::move(options));
}

boost::json::object profile_json(const ReadOptions& options) {
  boost::json::object profile;
  for (const auto& [key, option, value] : kMapSettings) {
    if (!(options.*value).empty()) profile[key] = boost::json::value_from(options.*value);
  }
  for (const auto& [key, option, value] : kTextSettings) {
    if (!(options.*value).empty()) profile[key] = options.*value;
  }
  return profile;
}

}  // namespace circula::cli::bank
