#include "services/connector/config.h"

#include "node/imports/api_address.h"
#include "services/common/config_reader.h"
#include "services/connector/address.h"

namespace circula::cli::connector {
namespace {

constexpr node::ConfigKey kConnectorKeys[] = {
    service::kNodesKey,
    {"store", "string", "connector", "Directory for published files, revocations and the transfer log."},
    {"listen.http", "string", "127.0.0.1:8490",
     "Address for recipients. A non-loopback address requires http.certificate. Alternatively, listen on "
     "loopback and terminate TLS in a reverse proxy on the same machine."},
    {"listen.operator", "string", "127.0.0.1:8491",
     "Address for the API gateway and for metrics; loopback only."},
    {"http.origin", "string", "",
     "Public URL of the connector, such as `https://data.example.org`, which each delivery records. Required "
     "on a production chain."},
    service::kCertificateKey,
    service::kPrivateKeyKey,
    {"cache_seconds", "integer", "60",
     "How long access continues while no node answers, from 10 to 3,600. A freeze can go unnoticed for that "
     "long."},
    {"apis", "list", "",
     "APIs, as tables with the keys `for` (the full id of a product, asset or catalogue entry), `url` and, "
     "for metered contracts, `logs` (file name patterns)."},
    service::kLogLevelKey,
    service::kLogFormatKey,
};

class ConnectorConfigReader : service::ConfigReader {
 public:
  ConnectorConfigReader(const toml::table& table, const std::string& directory, std::vector<Error>& faults)
      : ConfigReader(table, directory, kConnectorKeys, faults) {}

  Config read() {
    Config config;
    read_common(config);
    if (!config.origin.empty()) {
      if (const auto process = process_of_origin(config.origin); !process)
        fault(process.error().detail, "http.origin");
    }
    read_apis(config);
    return config;
  }

 private:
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
        fault(UserMessage("{} is listed twice", api.title), field + ".for");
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
  return service::read_config_file(home, path, "connector.toml", &parse_config);
}

}  // namespace circula::cli::connector
