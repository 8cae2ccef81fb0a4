#include "services/connector/config.h"

#include <re2/re2.h>

#include "ledger/values/organisation_code.h"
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
    {"hosting.enabled", "boolean", "false",
     "Accept members' uploads, and deliver them under their mandates. For an exchange's connector."},
    {"hosting.quota_mib", "integer", "20480", "Files and revisions of one seller."},
    {"hosting.quotas", "table", "",
     "Other quotas in MiB, by the seller's code. These sellers need not be the exchange's own members."},
    {"hosting.file_mib", "integer", "10240", "Size of one uploaded file."},
    {"s3.url", "string", "",
     "URL of an S3-compatible bucket for the files of folders, optionally with a prefix. Use one for each "
     "store."},
    {"s3.region", "string", "us-east-1", "The bucket's region, for request signatures."},
    {"s3.credentials_file", "string", "",
     "File with the line `ACCESS_KEY:SECRET_KEY`, and for temporary credentials a second line with the "
     "session token. A change needs no restart."},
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
    read_hosting(config.hosting);
    read_bucket(config.bucket);
    return config;
  }

 private:
  void read_hosting(HostingConfig& hosting) {
    constexpr int kMibShift = 20;
    hosting.is_enabled = value_of("hosting.enabled", false);
    hosting.quota_bytes = limit_of("hosting.quota_mib") << kMibShift;
    hosting.file_bytes = limit_of("hosting.file_mib") << kMibShift;
    const auto quotas = table_.at_path("hosting.quotas");
    if (!quotas) return;
    if (!quotas.is_table()) return fault("write the quotas as { CODE = MIB }", "hosting.quotas");
    for (const auto& [key, value] : *quotas.as_table()) {
      const std::string seller(key.str()), field = "hosting.quotas." + seller;
      if (const auto checked = ledger::check_oid(seller); !checked)
        return fault(checked.error().detail, field);
      hosting.quotas[seller] = limit_of(field, 0) << kMibShift;
    }
  }

  void read_bucket(folders::BucketConfig& bucket) {
    static const RE2 address(R"((https://[\w.-]+|http://(?:127\.0\.0\.1|localhost))(:\d+)?(/[\w.-]+)*)");
    bucket = {value_of<std::string>("s3.url", ""), value_of("s3.region", default_of("s3.region")),
              path_of("s3.credentials_file")};
    if (bucket.url.ends_with('/')) bucket.url.pop_back();
    if (bucket.url.empty() != bucket.credentials_file.empty())
      fault("set both s3.url and s3.credentials_file, or neither", "s3.url");
    if (!bucket.url.empty() && !RE2::FullMatch(bucket.url, address))
      fault("write the bucket's address as https://BUCKET.HOST or https://HOST/BUCKET", "s3.url");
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

std::vector<Error> config_faults(std::string_view text) {
  return service::faults_of<ConnectorConfigReader>(text);
}

Result<Config> read_config(const Home& home, const std::string& path) {
  return service::read_config_file(home, path, "connector.toml", &parse_config);
}

}  // namespace circula::cli::connector
