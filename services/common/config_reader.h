// Reads a service's configuration. Include it in source files only: it brings toml++.
#pragma once

#include "client/files/local_file.h"
#include "client/home/home.h"
#include "client/result.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/chain/settings_reader.h"
#include "services/common/config.h"

namespace circula::cli::service {

class ConfigReader : protected node::SettingsReader {
 protected:
  using SettingsReader::SettingsReader;

  [[nodiscard]] std::string default_of(std::string_view key) const {
    return std::string(std::ranges::find(keys_, key, &node::ConfigKey::name)->fallback);
  }

  std::uint64_t limit_of(const std::string& key) {
    return limit_of(key, crypto::u64_from_decimal(default_of(key)).value());
  }
  std::uint64_t limit_of(const std::string& key, std::uint64_t fallback) {
    const std::uint64_t limit = count_of(key, fallback);
    if (limit > 1'000'000'000) fault("the value must be at most 1,000,000,000", key);
    return limit;
  }

  void read_common(Config& config) {
    check_keys(table_, "");
    for (const std::string& url : strings_of("nodes"))
      config.nodes += (config.nodes.empty() ? "" : ",") + url;
    config.store = directory_ / value_of("store", default_of("store"));
    config.listen_http = address_of("listen.http", default_of("listen.http"));
    config.listen_operator = address_of("listen.operator", default_of("listen.operator"));
    if (const auto text = value_of<std::string>("http.origin", ""); !text.empty()) {
      const auto origin = node::PublicOrigin::parse(text);
      origin ? (void)(config.origin = origin->text()) : fault(origin.error().detail, "http.origin");
    }
    config.certificate = path_of("http.certificate");
    config.private_key = path_of("http.private_key");
    if (config.certificate.empty() != config.private_key.empty())
      fault("set both http.certificate and http.private_key, or neither", "http.certificate");
    if (!config.certificate.empty() && config.origin.empty())
      fault("a certificate requires the public URL; set it to https://HOST or https://HOST:PORT",
            "http.origin");
    config.cache_seconds = count_of("cache_seconds", 60);
    if (config.cache_seconds < 10 || config.cache_seconds > 3600)
      fault("the value must be 10 to 3,600 seconds", "cache_seconds");
    config.log_level = chosen_log_level();
    config.log_format = chosen_log_format();
  }
};

template <class Reader>
[[nodiscard]] std::vector<Error> faults_of(std::string_view text) {
  const auto table = node::parse_settings(text);
  if (!table) return {table.error()};
  std::vector<Error> faults;
  (void)Reader(*table, "", faults).read();
  return faults;
}

// Calls `parse` with the file's text and directory. Without a path, the file is the home's `name`, and is optional.
template <class Parsed>
[[nodiscard]] Result<Parsed> read_config_file(const Home& home, const std::string& path,
                                              std::string_view name,
                                              Result<Parsed> (*parse)(std::string_view, const std::string&)) {
  const std::string file = path.empty() ? home.path(name) : path;
  if (path.empty() && !exists(file)) return parse("", home.directory);
  CIRCULA_TRY(const auto text, read_text(file));
  return parse(text, std::filesystem::path(file).parent_path());
}

}  // namespace circula::cli::service
