// connector.toml. Every setting has a default, so a local chain needs no file.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "client/home/home.h"
#include "client/result.h"
#include "services/common/config.h"
#include "services/folders/bucket.h"

namespace circula::cli::connector {

struct ApiConfig {
  std::string title;  // "pd-…", "as-…" or "en-…"
  std::string url;
  std::vector<std::string> logs;  // glob patterns
};

struct HostingConfig {
  bool is_enabled = false;
  std::uint64_t quota_bytes = 0, file_bytes = 0;
  std::map<std::string, std::uint64_t> quotas;  // by seller

  [[nodiscard]] std::uint64_t quota_of(const std::string& seller) const {
    return quotas.contains(seller) ? quotas.at(seller) : quota_bytes;
  }
};

struct Config : service::Config {
  std::vector<ApiConfig> apis;
  HostingConfig hosting;
  folders::BucketConfig bucket;

  [[nodiscard]] const ApiConfig* api_for(std::string_view title) const;
};

[[nodiscard]] std::span<const node::ConfigKey> config_keys();

// Paths are relative to `directory`. E_CONFIG.
[[nodiscard]] Result<Config> parse_config(std::string_view text, const std::string& directory);
[[nodiscard]] std::vector<Error> config_faults(std::string_view text);
// Without a path, reads the home's connector.toml if there is one.
[[nodiscard]] Result<Config> read_config(const Home& home, const std::string& path);

}  // namespace circula::cli::connector
