// The node's configuration: one TOML file. Unknown keys are refused with the nearest name; every default is
// good. Whether a node could start with it is for node_check.h to say.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/state/subject_cache.h"
#include "ledger/values/outcome.h"
#include "node/budget/budget_config.h"
#include "node/http/public_origin.h"
#include "node/peers/host_port.h"
#include "node/runtime/event_log.h"
#include "node/witness/witness_config.h"

namespace circula::node {

struct PeerConfig {
  std::uint16_t id = 0;
  HostPort address;

  friend bool operator==(const PeerConfig&, const PeerConfig&) = default;
};

struct NodeConfig {
  std::uint16_t node_id = 0;
  std::filesystem::path genesis;  // relative paths are the configuration file's neighbours
  std::filesystem::path data_dir;
  std::filesystem::path keys_dir;  // transport.pem, node.pem, cosign.pem, log.pem
  std::filesystem::path invite;    // empty: none
  std::filesystem::path withheld_file;
  HostPort listen_peers{"127.0.0.1", 0};
  HostPort listen_http{"127.0.0.1", 0};
  HostPort listen_operator{"127.0.0.1", 0};
  std::string http_certificate;  // PEM files; needed when listen_http is not on loopback
  std::string http_private_key;
  std::vector<std::string> http_hosts;
  std::optional<PublicOrigin> http_origin;  // of the proxy in front, if there is one
  std::string http_address_header;          // in lower case; empty: none
  std::vector<std::string> http_portals;    // origins
  std::string http_filing_number;
  std::map<std::string, std::uint32_t, std::less<>> fees_ppm;  // by exchange
  std::uint64_t reconciled_restart = 0;
  BudgetConfig budget;
  std::vector<PeerConfig> peers;
  std::set<std::uint16_t> ignored_voters;
  std::vector<WitnessConfig> witnesses;
  std::uint64_t witness_interval_s = 1;
  std::uint64_t snapshot_blocks_min = 1'000;
  std::uint64_t scrub_bytes_per_second = 1024ULL * 1024;
  std::uint64_t reserve_bytes = 256ULL * 1024 * 1024;
  std::uint64_t resume_bytes = 384ULL * 1024 * 1024;
  std::uint64_t subject_cache_bytes = ledger::SubjectCache::kBytesMax;
  bool has_views = true;
  LogLevel log_level = LogLevel::kInfo;
  LogFormat log_format = LogFormat::kJson;
  std::string access_log;  // a file; empty: none

  friend bool operator==(const NodeConfig&, const NodeConfig&) = default;
};

// One row a key: the file's documentation and its check read the same table.
struct ConfigKey {
  std::string_view name;  // dotted
  std::string_view kind;  // "integer", "boolean", "string", "list"
  std::string_view fallback;
  std::string_view meaning;
};
[[nodiscard]] std::span<const ConfigKey> config_keys();

// What stands in a file, and everything that is wrong with that; a value at fault has its default.
struct ConfigReading {
  NodeConfig config;
  std::vector<ledger::Error> faults;
  std::filesystem::path named_keys_dir;  // as the file has it; the node's keys may lie apart from it by now
};
[[nodiscard]] ConfigReading read_whole_config(const std::filesystem::path& file);
[[nodiscard]] std::vector<ledger::Error> config_faults(std::string_view text);

// With the first fault for an error.
[[nodiscard]] ledger::Result<NodeConfig> read_config(const std::filesystem::path& file);
[[nodiscard]] ledger::Result<NodeConfig> parse_config(std::string_view text,
                                                      const std::filesystem::path& directory);

}  // namespace circula::node
