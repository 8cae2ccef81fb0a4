// The base of the readers of TOML configurations. Include it in source files only: it brings toml++.
#pragma once

#include <fmt/core.h>
#include <toml++/toml.h>
#include <algorithm>

#include "ledger/values/nearest_name.h"
#include "node/chain/config.h"
#include "node/runtime/percentage.h"

namespace circula::node {

[[nodiscard]] inline ledger::Result<toml::table> parse_settings(std::string_view text) {
  try {  // the library's only way to say that a file does not parse
    return toml::parse(text);
  } catch (const toml::parse_error& failed) {
    return ledger::error(ledger::Code::E_CONFIG,
                         UserMessage("the configuration is not valid TOML: line {}: {}",
                                     failed.source().begin.line, failed.description()));
  }
}

// Reads one file: what is wrong is noted, and the rest is read all the same.
class SettingsReader {
 protected:
  SettingsReader(const toml::table& table, std::filesystem::path directory, std::span<const ConfigKey> keys,
                 std::vector<ledger::Error>& faults)
      : table_(table), directory_(std::move(directory)), keys_(keys), faults_(faults) {}

  void fault(UserMessage what, std::string_view key) {
    // One is enough for each key.
    if (std::ranges::find(faults_, key, &ledger::Error::field) == faults_.end())
      faults_.push_back(ledger::error(ledger::Code::E_CONFIG, std::move(what), std::string(key)));
  }

  // Finds those that no row names.
  void check_keys(const toml::table& table, const std::string& prefix) {
    std::vector<std::string> names;
    for (const ConfigKey& row : keys_) names.emplace_back(row.name);
    for (const auto& [key, value] : table) {
      const std::string name = prefix + std::string(key.str());
      const bool is_known = std::ranges::find(names, name) != names.end();
      // TOML takes "listen.http" in quotes for one word, and not for http in the section listen.
      if (key.str().find('.') != std::string_view::npos) {
        fault(UserMessage("unknown setting \"{}\"", name)
                  .followed_by(is_known ? UserMessage("write {} without quotes", name)
                                        : ledger::nearest_name_hint(name, names)),
              name);
        continue;
      }
      if (is_known) continue;
      const bool is_section =
          std::ranges::any_of(names, [&](const std::string& row) { return row.starts_with(name + "."); });
      if (is_section && value.is_table()) {
        check_keys(*value.as_table(), name + ".");
        continue;
      }
      std::vector<std::string> known = names;
      for (const std::string& row : names) {
        if (const auto dot = row.find('.'); dot != std::string::npos)
          known.push_back("[" + row.substr(0, dot) + "]");
      }
      fault(UserMessage("unknown setting {}", name)
                .followed_by(ledger::nearest_name_hint(value.is_table() ? "[" + name + "]" : name, known)),
            name);
    }
  }

  // In ppm. A fee of 100% would leave the seller nothing.
  std::uint32_t fee_of(std::string_view key) {
    const auto ppm = percentage_ppm(table_.at_path(key).value_or(std::string()));
    if (ppm && *ppm < 1'000'000) return *ppm;
    fault("expected a percentage below 100%, in quotes and with its sign, such as \"2%\"", key);
    return 0;
  }

  template <class T>
  T value_of(std::string_view key, T fallback) {
    const auto node = table_.at_path(key);
    if (!node) return fallback;
    if (const auto value = node.template value_exact<T>()) return *value;
    fault(std::is_same_v<T, std::string> ? "expected a string in quotes"
          : std::is_same_v<T, bool>      ? "expected true or false, without quotes"
                                         : "expected a number without quotes",
          key);
    return fallback;
  }

  std::uint64_t count_of(std::string_view key, std::uint64_t fallback) {
    const auto value = value_of<std::int64_t>(key, static_cast<std::int64_t>(fallback));
    if (value >= 0) return static_cast<std::uint64_t>(value);
    fault("the value must not be negative", key);
    return fallback;
  }

  // Empty without one.
  std::filesystem::path path_of(std::string_view key) {
    const auto text = value_of<std::string>(key, "");
    return text.empty() ? std::filesystem::path()
                        : directory_ / text;  // an absolute right side stays as it is
  }

  HostPort address_of(std::string_view key, const std::string& fallback = "127.0.0.1:0") {
    auto parsed = parse_host_port(value_of<std::string>(key, fallback), key);
    if (parsed) return *parsed;
    fault(parsed.error().detail, key);
    return {"127.0.0.1", 0};
  }

  std::vector<std::string> strings_of(const std::string& key) {
    const auto node = table_.at_path(key);
    std::vector<std::string> texts;
    if (node && !node.is_array()) fault("expected a list of strings in quotes, in square brackets", key);
    for (std::size_t at = 0; node[at]; ++at)
      texts.push_back(value_of<std::string>(fmt::format("{}[{}]", key, at), ""));
    return texts;
  }

  std::vector<std::string> origins_of(const std::string& key) {
    std::vector<std::string> origins;
    for (const std::string& text : strings_of(key)) {
      const auto origin = secure_origin(text);
      origin ? origins.push_back(*origin) : fault(origin.error().detail, key);
    }
    return origins;
  }

  // The first of the names unless it says another one.
  std::string one_of(std::string_view key, std::initializer_list<std::string_view> names) {
    std::string first(*names.begin());
    auto text = value_of<std::string>(key, first);
    if (std::ranges::contains(names, text)) return text;
    std::string all;
    for (const std::string_view name : names) all.append(all.empty() ? "" : ", ").append(name);
    fault(UserMessage("invalid value \"{}\"; expected one of {}", text, all), key);
    return first;
  }

  LogLevel chosen_log_level() {
    return log_level(one_of("log.level", {"info", "debug", "warn", "error"})).value_or(LogLevel::kInfo);
  }
  LogFormat chosen_log_format() {
    return one_of("log.format", {"json", "text"}) == "json" ? LogFormat::kJson : LogFormat::kText;
  }

  const toml::table& table_;
  const std::filesystem::path directory_;
  const std::span<const ConfigKey> keys_;

 private:
  std::vector<ledger::Error>& faults_;
};

}  // namespace circula::node
