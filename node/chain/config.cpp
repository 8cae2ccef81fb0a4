#include "node/chain/config.h"

#include <fmt/core.h>
#include <algorithm>

#include "ledger/format/envelope.h"
#include "ledger/values/organisation_code.h"
#include "node/chain/node_files.h"
#include "node/chain/settings_reader.h"
#include "node/http/http_message.h"
#include "node/runtime/whole_file.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr ConfigKey kKeys[] = {
    {"node_id", "integer", "", "This node's id in the chain's configuration, from 1 to 65,535."},
    {"genesis", "string", "genesis.json", "The chain's genesis file."},
    {"data_dir", "string", "data", "Directory for the chain, state and evidence."},
    {"keys_dir", "string", "keys",
     "Directory containing transport.pem, node.pem, cosign.pem and log.pem, each with mode 0600. Store "
     "officer and finance keys elsewhere: a home has those in keys/ and the node's keys in node/keys/. Homes "
     "created by 0.1 store them together; `circula config check` lists the files to move."},
    {"invite", "string", "",
     "Invite file that lets the node follow the chain until the members add it. Keep the file: a node that "
     "loses its state can use it to start again."},
    {"signatures", "string", "", "Ignored: libsodium verifies every Ed25519 signature."},
    {"views", "boolean", "true",
     "Whether to maintain the indexes for search, tasks, related objects and market figures, which the web "
     "UI needs. "
     "Turn them off on a voter whose readers use a learner."},
    {"listen.peers", "string", "127.0.0.1:0",
     "Local IP address and port for connections from other nodes. `0.0.0.0` listens on all IPv4 addresses, "
     "and `[::]` on IPv6 as well. Port 0 selects a free port."},
    {"listen.http", "string", "127.0.0.1:0",
     "Address of the HTTP API. A non-loopback address requires http.certificate. Alternatively, listen on "
     "loopback and terminate TLS in a reverse proxy on the same machine."},
    {"listen.operator", "string", "127.0.0.1:0",
     "Address of the operator API (metrics and peer status); loopback only. A tunnel to it must use the same "
     "local port, or requests fail with HTTP 421."},
    {"http.certificate", "string", "", "PEM file with the certificate chain of the HTTP API."},
    {"http.private_key", "string", "", "PEM file with the private key for http.certificate."},
    {"http.hosts", "list", "",
     "Host names and IP addresses, without ports, that clients may use for the HTTP API in addition to its "
     "listen address. Requests for other hosts fail with HTTP 421. When listening on `0.0.0.0`, list every "
     "name and address."},
    {"http.origin", "string", "",
     "Public URL of the node behind a reverse proxy, such as `https://ledger.example.org`."},
    {"http.address_header", "string", "",
     "Header in which the reverse proxy passes each client's IP address, such as `X-Real-IP`. The proxy must "
     "overwrite it in every request. Without it, all anonymous clients of the proxy share one budget."},
    {"http.portals", "list", "",
     "URLs of the portals that this node's web UI uses and offers to the signing app, such as "
     "`https://portal.example.org`."},
    {"http.filing_number", "string", "",
     "The service's filing number with the Cyberspace Administration, which the web UI shows in its footer."},
    {"fees", "list", "",
     "Exchanges' fees, as tables such as `{exchange = \"OID\", rate = \"2%\"}`. Selling forms, `circula "
     "sell` and "
     "imports apply them, and a listing without its fee is a hazard."},
    {"peers", "list", "", "Addresses of the other nodes, as tables with the keys `id` and `address`."},
    {"ignore_voters", "list", "",
     "Ids of voters that this node excludes from consensus, such as `[2]`. Use it only to remove a censoring "
     "leader, as the runbook describes."},
    {"reconciled_restart", "integer", "0",
     "Height of the chain's last restart, once every bank statement has been reconciled with it. Until then, "
     "payouts wait."},
    {"witnesses", "list", "",
     "Up to 8 outside witnesses that cosign final checkpoints, as tables with the keys `key` and `url`."},
    {"witnessing.interval_seconds", "integer", "1",
     "Minimum seconds between rounds of submissions to the witnesses, from 1 to 86,400. Raise it to stay "
     "within a witness's daily allowance."},
    {"storage.reserve_bytes", "integer", "268435456",
     "Free disk space, in bytes, below which the node becomes read-only. Must not exceed "
     "storage.resume_bytes."},
    {"storage.snapshot_blocks", "integer", "1000",
     "An invited node starts from a snapshot if the chain has at least this many blocks. Any node installs a "
     "snapshot if it is behind by 100 times this many entries."},
    {"storage.resume_bytes", "integer", "402653184",
     "Free disk space, in bytes, at which a read-only node resumes writing."},
    {"storage.scrub_rate", "integer", "1048576",
     "Bytes per second at which old blocks are checked for damage; 0 disables the check."},
    {"storage.subject_cache_bytes", "integer", "805306368",
     "Maximum memory, in bytes, for cached subjects; 0 disables the cache. The default holds over a "
     "million."},
    {"budget.bytes_per_day", "integer", "2147483648",
     "Bytes that each member may add to the ledger per day; an institution may add 4 times as many. 0 "
     "removes the limit."},
    {"budget.seconds_per_hour", "integer", "600",
     "Processor seconds per hour for the records and reads of each member, and for the reads of each "
     "anonymous "
     "address; an institution has 4 times as many. 0 removes the limit."},
    {"budget.envelope_accesses", "integer", "500000",
     "Accesses to subjects that the records of one envelope may make in total, beyond the first 200 of each "
     "record. Those of a failing record count 20 times. 0 removes the limit."},
    {"budget.organisations", "list", "",
     "Organisations with their own limits, as tables with the keys `oid`, `bytes_per_day` and "
     "`seconds_per_hour`."},
    {"log.level", "string", "info", "Minimum severity to log: `debug`, `info`, `warn` or `error`."},
    {"log.format", "string", "json",
     "Log format: `json` writes one JSON object per line; `text` is for reading in a terminal."},
    {"log.access", "string", "",
     "File that receives one JSON line for each request with a session, and for each operator request."},
};

class ConfigReader : SettingsReader {
 public:
  ConfigReader(const toml::table& table, std::filesystem::path directory, ConfigReading& reading)
      : SettingsReader(table, std::move(directory), kKeys, reading.faults), config_(reading.config) {}

  void read() {
    check_keys(table_, "");
    const auto id = value_of<std::int64_t>("node_id", 0);
    if (id < 1 || id > UINT16_MAX) fault("a node id must be 1 to 65,535", "node_id");
    config_.node_id = static_cast<std::uint16_t>(id);
    config_.genesis = directory_ / value_of<std::string>("genesis", "genesis.json");
    config_.data_dir = directory_ / value_of<std::string>("data_dir", "data");
    // Without a slash at its end, so that it has a parent.
    config_.keys_dir = (directory_ / value_of<std::string>("keys_dir", "keys") / "").parent_path();
    config_.invite = path_of("invite");
    config_.withheld_file = directory_ / "withheld.json";
    config_.has_views = value_of("views", config_.has_views);
    config_.listen_peers = address_of("listen.peers");
    config_.listen_http = address_of("listen.http");
    config_.listen_operator = address_of("listen.operator");
    config_.http_certificate = path_of("http.certificate");
    config_.http_private_key = path_of("http.private_key");
    read_hosts();
    read_origin();
    read_address_header();
    config_.http_portals = origins_of("http.portals");
    config_.http_filing_number = value_of<std::string>("http.filing_number", "");
    config_.reconciled_restart = count_of("reconciled_restart", 0);
    read_fees();
    read_budget();
    read_peers();
    read_ignored_voters();
    read_witnesses();
    read_witness_interval();
    config_.reserve_bytes = count_of("storage.reserve_bytes", config_.reserve_bytes);
    config_.resume_bytes = count_of("storage.resume_bytes", config_.resume_bytes);
    if (config_.resume_bytes < config_.reserve_bytes)
      fault(UserMessage("the value must be at least storage.reserve_bytes, {}", config_.reserve_bytes),
            "storage.resume_bytes");
    config_.snapshot_blocks_min = count_of("storage.snapshot_blocks", config_.snapshot_blocks_min);
    config_.scrub_bytes_per_second = count_of("storage.scrub_rate", config_.scrub_bytes_per_second);
    config_.subject_cache_bytes = count_of("storage.subject_cache_bytes", config_.subject_cache_bytes);
    config_.log_level = chosen_log_level();
    config_.log_format = chosen_log_format();
    config_.access_log = path_of("log.access");
  }

 private:
  void read_peers() {
    const toml::array* list = table_["peers"].as_array();
    if (list == nullptr) {
      if (table_.contains("peers")) fault("peers must be a list of tables", "peers");
      return;
    }
    for (std::size_t at = 0; at < list->size(); ++at) {
      const toml::table* entry = list->get(at)->as_table();
      const std::string field = "peers[" + std::to_string(at) + "]";
      const auto id = entry == nullptr ? std::nullopt : (*entry)["id"].value_exact<std::int64_t>();
      const auto address = entry == nullptr ? std::nullopt : (*entry)["address"].value_exact<std::string>();
      if (!id || *id < 1 || *id > UINT16_MAX || !address || entry->size() != 2) {
        fault("a peer must have exactly two keys: an id, and an address such as \"node2.example.org:7400\"",
              field);
        continue;
      }
      auto parsed = parse_host_port(*address, field + ".address");
      if (!parsed) {
        fault(parsed.error().detail, field + ".address");
        continue;
      }
      const auto number = static_cast<std::uint16_t>(*id);
      if (std::ranges::find(config_.peers, number, &PeerConfig::id) != config_.peers.end())
        fault(UserMessage("node {} is listed twice", number), field + ".id");
      config_.peers.push_back({number, *parsed});
    }
  }

  void read_ignored_voters() {
    constexpr std::string_view kKey = "ignore_voters";
    if (!table_.contains(kKey)) return;
    const toml::array* list = table_[kKey].as_array();
    if (list == nullptr || !(list->empty() || list->is_homogeneous(toml::node_type::integer)))
      return fault("expected a list of node ids without quotes, such as [2]", kKey);
    for (const toml::node& entry : *list) {
      const std::int64_t id = entry.as_integer()->get();
      if (id < 1 || id > UINT16_MAX) return fault("a node id must be 1 to 65,535", kKey);
      if (id == config_.node_id)
        return fault(UserMessage("node {} cannot ignore itself; remove its id from the list", id), kKey);
      if (!config_.ignored_voters.insert(static_cast<std::uint16_t>(id)).second)
        return fault(UserMessage("node {} is listed twice", id), kKey);
    }
  }

  void read_witnesses() {
    if (!table_.contains("witnesses")) return;
    const toml::array* list = table_["witnesses"].as_array();
    if (list == nullptr || list->size() > kWitnessesMax)
      return fault(UserMessage("witnesses must be a list of at most {} tables", kWitnessesMax), "witnesses");
    for (std::size_t at = 0; at < list->size(); ++at)
      read_witness(list->get(at)->as_table(), fmt::format("witnesses[{}]", at));
  }

  void read_witness(const toml::table* entry, const std::string& field) {
    const auto key = entry == nullptr ? std::nullopt : (*entry)["key"].value_exact<std::string>();
    const auto url = entry == nullptr ? std::nullopt : (*entry)["url"].value_exact<std::string>();
    if (!key || !url || entry->size() != 2)
      return fault("a witness must have exactly two strings: key and url", field);
    auto witness = parse_witness(*key, *url);
    if (!witness) return fault(witness.error().detail, field);
    for (const WitnessConfig& other : config_.witnesses) {
      if (other.key.name == witness->key.name || other.key.key == witness->key.key)
        return fault(UserMessage("the witness {} is listed twice", other.key.name), field);
    }
    config_.witnesses.push_back(std::move(*witness));
  }

  void read_witness_interval() {
    constexpr std::string_view kKey = "witnessing.interval_seconds";
    const std::uint64_t seconds = count_of(kKey, config_.witness_interval_s);
    if (seconds < 1 || seconds > 86'400)
      return fault(UserMessage("the interval must be 1 to 86,400 seconds, not {}", seconds), kKey);
    config_.witness_interval_s = seconds;
  }

  void read_hosts() {
    const auto node = table_.at_path("http.hosts");
    const toml::array* hosts = node.as_array();
    if (hosts == nullptr) {
      if (node) fault("hosts must be a list of names", "http.hosts");
      return;
    }
    for (const toml::node& host : *hosts) {
      if (!host.is_string()) return fault("each host must be a string", "http.hosts");
      const std::string text = host.value<std::string>().value_or("");
      // As the Host of a request has it.
      const auto ipv6 = parse_host_port(text.starts_with('[') ? text + ":0" : "[" + text + "]:0", "");
      config_.http_hosts.push_back(ipv6 ? "[" + ipv6->host + "]" : text);
    }
  }

  void read_origin() {
    const auto text = value_of<std::string>("http.origin", "");
    if (text.empty()) return;
    auto parsed = PublicOrigin::parse(text);
    parsed ? (void)(config_.http_origin = std::move(*parsed)) : fault(parsed.error().detail, "http.origin");
  }

  void read_address_header() {
    std::string name = value_of<std::string>("http.address_header", "");
    if (!name.empty() && !config_.http_origin)
      return fault("http.address_header requires http.origin: without a proxy, clients could set the header",
                   "http.address_header");
    config_.http_address_header = lower_case(name);
  }

  void read_fees() {
    const auto list = table_["fees"];
    if (list && !list.is_array()) return fault("start each fee with the line [[fees]]", "fees");
    for (std::size_t at = 0; list[at]; ++at) {
      const std::string field = fmt::format("fees[{}]", at),
                        oid = list[at]["exchange"].value_or(std::string());
      if (oid.empty() || list[at].as_table()->size() != 2)
        fault("a fee must have exactly two keys: exchange and rate", field);
      else if (const auto valid = ledger::check_oid(oid); !valid)
        fault(valid.error().detail, field + ".exchange");
      else if (!config_.fees_ppm.emplace(oid, fee_of(field + ".rate")).second)
        fault(UserMessage("the organisation {} is listed twice", oid), field + ".exchange");
    }
  }

  BudgetLimits limits_of(const std::string& table, const BudgetLimits& fallback) {
    const BudgetLimits limits{count_of(table + ".bytes_per_day", fallback.bytes_per_day),
                              count_of(table + ".seconds_per_hour", fallback.seconds_per_hour)};
    if (limits.bytes_per_day != 0 && limits.bytes_per_day < ledger::kEnvelopeBytesMax)
      fault("the value must be 0 for no limit, or at least 1048576, the size of the largest envelope",
            table + ".bytes_per_day");
    return limits;
  }

  void read_budget() {
    BudgetConfig& budget = config_.budget;
    budget.member = limits_of("budget", budget.member);
    budget.envelope_accesses = count_of("budget.envelope_accesses", budget.envelope_accesses);
    const auto node = table_.at_path("budget.organisations");
    if (node && !node.is_array())
      return fault("organisations must be a list of tables", "budget.organisations");
    for (std::size_t at = 0; node && at < node.as_array()->size(); ++at) {
      const std::string field = fmt::format("budget.organisations[{}]", at);
      const auto entry = node[at];
      const std::string oid = entry["oid"].value_or(std::string());
      if (oid.empty() || !entry["bytes_per_day"] || !entry["seconds_per_hour"] ||
          entry.as_table()->size() != 3)
        fault("an organisation must have exactly three keys: oid, bytes_per_day and seconds_per_hour", field);
      else if (const auto valid = ledger::check_oid(oid); !valid)
        fault(valid.error().detail, field + ".oid");
      else if (!budget.organisations.emplace(oid, limits_of(field, {})).second)
        fault(UserMessage("the organisation {} is listed twice", oid), field + ".oid");
    }
  }

  NodeConfig& config_;
};

ConfigReading parse_text(std::string_view text, const std::filesystem::path& directory) {
  ConfigReading reading;
  if (const auto table = parse_settings(text))
    ConfigReader(*table, directory, reading).read();
  else
    reading.faults.push_back(table.error());
  return reading;
}

Result<NodeConfig> without_faults(ConfigReading reading) {
  if (!reading.faults.empty()) return reading.faults.front();
  return std::move(reading.config);
}

}  // namespace

std::span<const ConfigKey> config_keys() { return kKeys; }

Result<NodeConfig> parse_config(std::string_view text, const std::filesystem::path& directory) {
  return without_faults(parse_text(text, directory));
}

std::vector<ledger::Error> config_faults(std::string_view text) { return parse_text(text, {}).faults; }

ConfigReading read_whole_config(const std::filesystem::path& file) {
  const auto text = read_whole(file);
  if (!text) return {{}, {error(Code::E_FILE, unreadable_file(file))}, {}};
  ConfigReading reading = parse_text(*text, file.parent_path());
  reading.named_keys_dir = reading.config.keys_dir;
  reading.config.keys_dir = directory_of_node_keys(reading.config.keys_dir);
  return reading;
}

Result<NodeConfig> read_config(const std::filesystem::path& file) {
  return without_faults(read_whole_config(file));
}

}  // namespace circula::node
