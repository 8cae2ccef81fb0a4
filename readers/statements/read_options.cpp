#include "readers/statements/read_options.h"

#include <algorithm>
#include <boost/json.hpp>

#include "crypto/try.h"
#include "ledger/values/currency.h"
#include "ledger/values/nearest_name.h"
#include "readers/tables/refusal.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::bank {
namespace {

template <class Value>
struct Setting {
  std::string_view key;  // in a profile
  Value ReadOptions::*value;
};
constexpr Setting<std::string> kTextSettings[] = {{"date_order", &ReadOptions::date_order},
                                                  {"decimal_mark", &ReadOptions::decimal_mark},
                                                  {"debit_sign", &ReadOptions::debit_sign},
                                                  {"account", &ReadOptions::account},
                                                  {"sheet", &ReadOptions::sheet},
                                                  {"encoding", &ReadOptions::encoding},
                                                  {"hidden_rows", &ReadOptions::hidden_rows}};
using MapSetting = Setting<std::map<std::string, std::string>>;
constexpr MapSetting kMapSettings[] = {{"columns", &ReadOptions::columns},
                                       {"meanings", &ReadOptions::meanings}};

}  // namespace

Result<ReadOptions> parse_profile(const boost::json::value& profile) {
  if (!profile.is_object())
    return error(Code::E_USAGE, "this is not a profile; create one with --save-profile");
  ReadOptions options;
  for (const auto& entry : profile.get_object()) {
    const std::string_view key = entry.key();
    const Error invalid = error(
        Code::E_USAGE,
        UserMessage("the setting {} is unknown or has the wrong type; create the profile with --save-profile",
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

boost::json::object profile_json(const ReadOptions& options) {
  boost::json::object profile;
  for (const auto& [key, value] : kMapSettings) {
    if (!(options.*value).empty()) profile[key] = boost::json::value_from(options.*value);
  }
  for (const auto& [key, value] : kTextSettings) {
    if (!(options.*value).empty()) profile[key] = options.*value;
  }
  return profile;
}

Result<ReadOptions> validated(ReadOptions options) {
  CIRCULA_TRY(tables::check_options(options));
  CIRCULA_TRY(tables::check_choice("debit-sign", options.debit_sign));
  CIRCULA_TRY(tables::check_choice("account", options.account));
  if (!ledger::currency_decimals(options.currency))
    return tables::invalid_option("currency", "an ISO 4217 code such as CNY", options.currency);
  const auto roles = tables::meanings_of("headings");
  for (const auto& [role, heading] : options.columns) {
    if (std::ranges::count(roles, role) > 0) continue;
    Error unknown =
        tables::invalid_option("column", UserMessage("one of the names {}", tables::excerpts(roles)), role);
    unknown.detail = unknown.detail.followed_by(ledger::nearest_name_hint(role, roles));
    return unknown;
  }
  return options;
}

}  // namespace circula::cli::bank
