#include "cli/connector/config.h"

#include "cli/connector/address.h"
#include "cli/shell/local_file.h"
#include "crypto/try.h"
#include "node/chain/settings_reader.h"
#include "node/imports/api_address.h"

namespace circula::cli::connector {
namespace {

constexpr std::string_view kDefaultHttp = "127.0.0.1:8490", kDefaultOperator = "127.0.0.1:8491";

constexpr node::ConfigKey kConnectorKeys[] = {
    {"nodes", "list", "",
     "URLs of voters, of which at least one must have views. The default is the home's nodes."},
    {"store", "string", "connector", "Directory for published files, revocations and the transfer log."},
    {"listen.http", "string", kDefaultHttp,
     "Address for recipients. A non-loopback address requires http.certificate. Alternatively, listen on "
     "loopback and terminate TLS in a reverse proxy on the same machine."},
    {"listen.operator", "string", kDefaultOperator,
     "Address for the API gateway and for metrics; loopback only."},
    {"http.origin", "string", "",
     "Public URL of the connector, such as `https://data.example.org`, which each delivery records. Required "
     "on a production chain."},
    {"http.certificate", "string", "",
     "PEM file with the certificate chain. A renewed certificate is loaded automatically."},
    {"http.private_key", "string", "", "PEM file with the private key for http.certificate."},
    {"cache_seconds", "integer", "60",
     "How long access continues while no node answers, from 10 to 3,600. A freeze can go unnoticed for that "
     "long."},
    {"apis", "list", "",
     "APIs, as tables with the keys `for` (the full id of a product, asset or catalogue entry), `url` and, "
     "for metered contracts, `logs` (file name patterns)."},
    {"log.level", "string", "info", "Minimum severity to log: `debug`, `info`, `warn` or `error`."},
    {"log.format", "string", "json",
     "Log format: `json` writes one JSON object per line; `text` is for reading in a terminal."},
};

class ConnectorConfigReader : node::SettingsReader {
 public:
  ConnectorConfigReader(const toml::table& table, const std::string& directory, std::vector<Error>& faults)
      : SettingsReader(table, directory, kConnectorKeys, faults) {}

  Config read() {
    check_keys(table_, "");
    Config config;
    for (const std::string& url : strings_of("nodes"))
      config.nodes += (config.nodes.empty() ? "" : ",") + url;
    config.store = directory_ / value_of<std::string>("store", "connector");
    config.listen_http = address_of("listen.http", std::string(kDefaultHttp));
    config.listen_operator = address_of("listen.operator", std::string(kDefaultOperator));
    config.origin = public_origin();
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
    read_apis(config);
    config.log_level = chosen_log_level();
    config.log_format = chosen_log_format();
    return config;
  }

 private:
  std::vector<std::string> strings_of(const std::string& key) {
    const auto node = table_.at_path(key);
    std::vector<std::string> texts;
    if (node && !node.is_array()) fault("expected a list of strings in quotes, in square brackets", key);
    for (std::size_t at = 0; node[at]; ++at)
      texts.push_back(value_of<std::string>(fmt::format("{}[{}]", key, at), ""));
    return texts;
  }

  std::string public_origin() {
    const auto text = value_of<std::string>("http.origin", "");
    if (text.empty()) return {};
    const auto origin = node::PublicOrigin::parse(text);
    const auto process = origin ? process_of_origin(origin->text()) : origin.error();
    if (process) return origin->text();
    fault(process.error().detail, "http.origin");
    return {};
  }

  void read_apis(Config& config) {
    const auto list = table_["apis"];
    if (list && !list.is_array()) fault("start each API with the line [[apis]]", "apis");
    for (std::size_t at = 0; list[at]; ++at) {
      const std::string field = fmt::format("apis[{}]", at);
      const toml::table* entry = list[at].as_table();
      if (entry == nullptr || !entry->contains("for") || !entry->contains("url") ||
          entry->size() != (entry->contains("logs") ? 3U : 2U))
        return fault("an API must have the keys for and url, and may have logs", field);
      ApiConfig api{value_of<std::string>(field + ".for", ""), value_of<std::string>(field + ".url", ""),
                    strings_of(field + ".logs")};
      for (std::string& pattern : api.logs) pattern = directory_ / pattern;
      const std::string_view prefix = std::string_view(api.title).substr(0, 2);
      if (!ledger::parse_object_name(api.title) || (prefix != "pd" && prefix != "as" && prefix != "en"))
        fault("expected the full id of a product, asset or catalogue entry, as `circula show` prints it",
              field + ".for");
      if (config.api_for(api.title) != nullptr)
        fault(fmt::format("{} is listed twice", api.title), field + ".for");
      if (!node::imports::normal_api_address(api.url))
        fault(
            "an API's address needs a scheme and a host, and must not contain a user name or password; "
            "write it as https://api.example.com/v1",
            field + ".url");
      config.apis.push_back(std::move(api));
    }
  }
};

}  // namespace

const ApiConfig* Config::api_for(std::string_view title) const {
  const auto found = std::ranges::find(apis, title, &ApiConfig::title);
  return found == apis.end() ? nullptr : &*found;
}

std::span<const node::ConfigKey> config_keys() { return kConnectorKeys; }

Result<Config> parse_config(std::string_view text, const std::string& directory) {
  CIRCULA_TRY(const auto table, node::parse_settings(text));
  std::vector<Error> faults;
  Config config = ConnectorConfigReader(table, directory, faults).read();
  if (!faults.empty()) return faults.front();
  return config;
}

Result<Config> read_config(const Home& home, const std::string& path) {
  const std::string file = path.empty() ? home.path("connector.toml") : path;
  if (path.empty() && !exists(file)) return parse_config("", home.directory);
  CIRCULA_TRY(const auto text, read_text(file));
  return parse_config(text, std::filesystem::path(file).parent_path());
}

}  // namespace circula::cli::connector
