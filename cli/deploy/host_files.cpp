#include "cli/deploy/host_files.h"

#include <fmt/format.h>
#include <re2/re2.h>
#include <boost/algorithm/string/replace.hpp>

#include "cli/deploy/provision.h"
#include "cli/deploy/staff.h"
#include "client/files/local_file.h"
#include "client/home/key_store.h"
#include "client/proofs/policy_file.h"
#include "client/text/web_files.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/proof/trust_policy.h"
#include "node/runtime/percentage.h"

namespace circula::cli::deploy {
namespace {

using enum DerivedFile::Kind;
using Replacements = std::initializer_list<std::pair<std::string, std::string>>;

constexpr std::string_view kWrittenBy = "# Written by `circula deploy`, which replaces any edits.\n";

struct Proxy {
  std::string_view service, sample, sample_name;
  int operator_port;
};
// nginx terminates TLS for these services, so renewing a certificate never touches them.
constexpr Proxy kProxies[] = {{kNode, "node-nginx.conf", "ledger.example.org", 8401},
                              {kPortal, "portal-nginx.conf", "portal.example.org", 8481},
                              {kConnector, "download-nginx.conf", "data.example.org", 8491}};

std::string packaged(std::string_view name, Replacements replacements = {}) {
  std::string text(web_file(fmt::format("deploy/{}", name)).value_or(""));
  for (const auto& [from, to] : replacements) boost::replace_all(text, from, to);
  return text;
}

// For both a shell and systemd's EnvironmentFile.
std::string variable(std::string_view name, std::string value) {
  RE2::GlobalReplace(&value, R"([\\"`$])", R"(\\\0)");
  return fmt::format("{}=\"{}\"\n", name, value);
}

class HostFiles {
 public:
  HostFiles(const Deployment& deployment, const Host& host, DerivedFiles& files)
      : deployment_(deployment),
        description_(deployment.description),
        inventory_(deployment.inventory),
        host_(host),
        files_(files) {}

  Result<void> add_all() {
    put("install", packaged("install"), kScript);
    put("circula-backup", packaged("circula-backup"), kScript);
    for (const std::string& service : host_.services()) {
      CIRCULA_TRY(service == kNode ? add_node() : add_home(service));
      CIRCULA_TRY(add_chain_files(service));
      add_unit(service);
    }
    for (const Proxy& proxy : kProxies) add_proxy(proxy);
    put("nginx/certbot.conf", packaged("certbot-nginx.conf", {{"HOST_NAMES", host_names()}}));
    put("systemd/circula-backup.service", packaged("circula-backup.service"));
    put("systemd/circula-backup.timer",
        packaged("circula-backup.timer", {{"=120s", fmt::format("={}s", description_.backup_interval_s)}}));
    for (const std::string unit : {"circula-closures.path", "circula-closures.service"})
      put("systemd/" + unit, packaged(unit));
    add_variables();
    return {};
  }

 private:
  void put(const std::string& name, std::string text, DerivedFile::Kind kind = kText) {
    files_[fmt::format("hosts/{}/{}", host_.name, name)] = {std::move(text), kind};
  }
  Result<void> copy(const std::string& name, const std::string& source) {
    CIRCULA_TRY(auto text, read_text(source));
    put(name, std::move(text), kSecret);
    return {};
  }
  void put_settings(const std::string& service, const toml::table& table) {
    put(fmt::format("{0}/{0}.toml", service), std::string(kWrittenBy) + toml_text(table));
    for (const auto& [name, text] : description_.settings.at(service).files)
      put(fmt::format("{}/{}", service, name), text, kSecret);
  }
  [[nodiscard]] std::string host_names() const {
    std::set<std::string> names;
    for (const auto& [service, name] : host_.names) names.insert(name.address.host);
    return fmt::to_string(fmt::join(names, " "));
  }

  Result<void> add_node() {
    const Node& own = *inventory_.node_of(host_.key());
    for (const std::string_view key : kNodeKeyNames) {
      const std::string name = fmt::format("keys/{}.pem", key);
      CIRCULA_TRY(copy("node/" + name, inventory_.path_of(own, name)));
    }
    toml::table table = description_.settings.find(kNode)->second.table;
    set_key(table, "node_id", own.id());
    if (!inventory_.is_founding(own)) {
      CIRCULA_TRY(copy("node/invite.json", inventory_.path_of(own, "invite.json")));
      set_key(table, "invite", "invite.json");
    }
    const bool is_ipv6 = host_.address.host.find(':') != std::string::npos;
    set_key(table, "listen.peers", node::HostPort{is_ipv6 ? "::" : "0.0.0.0", host_.address.port}.text());
    set_key(table, "listen.http", "127.0.0.1:8400");
    set_key(table, "listen.operator", "127.0.0.1:8401");
    set_key(table, "http.origin", host_.names.find(kNode)->second.origin);
    set_key(table, "http.address_header", "X-Real-IP");
    set_key(table, "log.access", "/var/log/circula/access.log");
    if (const std::string portal = description_.origin_of(kPortal); !portal.empty())
      table["http"].as_table()->emplace<toml::array>("portals").first->second.as_array()->push_back(portal);
    if (const auto& fee = description_.fee_ppm) {
      const toml::table own_fee{{"exchange", description_.exchange.oid()},
                                {"rate", node::percentage_text(*fee)}};
      set_key(table, "fees", toml::array{own_fee});
    }
    // The genesis and invites have each node's first address, and a new node calls the older ones. A replacement
    // therefore restarts no other voter.
    toml::array peers;
    for (const Node& other : inventory_.current_nodes(description_)) {
      if (other.id() != own.id() && other.address != inventory_.node_of(other.place)->address)
        peers.push_back(toml::table{{"id", other.id()}, {"address", other.address}});
    }
    if (!peers.empty()) set_key(table, "peers", std::move(peers));
    put_settings("node", table);
    put("logrotate/circula", packaged("logrotate"));
    return {};
  }

  Result<void> add_home(const std::string& service) {
    for (const char* extension : {".pem", ".pub"}) {
      const std::string name = "keys/" + service + extension;
      CIRCULA_TRY(copy(fmt::format("{}/{}", service, name), deployment_.home.path(name)));
    }
    put(service + "/settings.json", settings_text(home_settings(deployment_)));
    put(service + "/policy.txt", ledger::policy_file(*inventory_.genesis));
    if (service == kFeed) {
      put("feed/environment",
          variable("DATABASE", description_.feed_database) +
              variable("PGPASSWORD", description_.feed_password),
          kSecret);
      return {};
    }
    toml::table table = description_.settings.at(service).table;
    set_key(table, "http.origin", description_.origin_of(service));
    if (service == kConnector) set_key(table, "hosting.enabled", true);
    if (service == kPortal) {
      // Links name the first node, and they outlive every other host if that node shares the site's.
      std::vector<std::string> nodes = description_.node_urls();
      if (const auto own = host_.names.find(kNode); own != host_.names.end())
        std::ranges::stable_partition(nodes,
                                      [&](const std::string& url) { return url == own->second.origin; });
      set_key(table, "public_node", fmt::to_string(fmt::join(nodes, ",")));
      if (description_.host_of(kConnector) != nullptr)
        set_key(table, "hosting", description_.origin_of(kConnector));
      for (const auto& [key, holder] : inventory_.staff) set_key(table, "staff." + key, holder.second);
    }
    put_settings(service, table);
    return {};
  }

  // The exchange's home has every recovery that its operator has accepted.
  Result<void> add_chain_files(const std::string& service) {
    put(service + "/genesis.json", ledger::write_genesis_file(inventory_.genesis_file));
    for (const std::filesystem::path path : kept_recoveries(deployment_.home.path("policy.txt"))) {
      CIRCULA_TRY(copy(fmt::format("{}/{}", service, path.filename().string()), path));
    }
    return {};
  }

  void add_unit(const std::string& service) {
    const std::string name =
        service == kNode ? "circula.service" : fmt::format("circula-{}.service", service);
    std::string text = packaged(name);
    if (service == kFeed) {
      text = packaged(
          "circula-portal.service",
          {{"portal run", "feed --to ${DATABASE}"},
           {"portal.toml", "environment"},
           {"# The portal writes only its home, so backups go there first. It connects to nodes, the mail "
            "server and robots.",
            "EnvironmentFile=/var/lib/circula-feed/environment"},
           {"portal", "feed"}});
    }
    put("systemd/" + name, text + packaged(service == kNode ? "node.unit" : "service.unit"));
  }

  void add_proxy(const Proxy& proxy) {
    const auto found = host_.names.find(proxy.service);
    if (found == host_.names.end()) return;
    const node::HostPort& address = found->second.address;
    const auto certificate = description_.certificates.find(address.host);
    const bool is_given = certificate != description_.certificates.end();
    if (is_given) {
      put("tls/" + address.host + "/fullchain.pem", certificate->second.chain, kSecret);
      put("tls/" + address.host + "/privkey.pem", certificate->second.key, kSecret);
    }
    const std::string monitoring =
        packaged("monitoring-nginx.conf", {{"TOKEN", monitoring_token(inventory_)},
                                           {"SERVICE", std::string(proxy.service)},
                                           {"PORT", std::to_string(proxy.operator_port)}});
    put(fmt::format("nginx/{}.conf", proxy.service),
        packaged(proxy.sample,
                 {{std::string(proxy.sample_name), address.host},
                  {"443 ssl", fmt::format("{} ssl", address.port)},
                  {"/etc/letsencrypt/live", is_given ? "/etc/circula/tls" : "/etc/letsencrypt/live"},
                  {"    location / {", monitoring + "    location / {"}}));
  }

  // Each service has its own repository and password, so a host cannot read the others' backups, and a service's
  // backups follow it to another host.
  void add_variables() {
    const Node* node = host_.names.contains(kNode) ? inventory_.node_of(host_.key()) : nullptr;
    put("host.conf", std::string(kWrittenBy) + variable("host", host_.name) +
                         variable("services", fmt::to_string(fmt::join(host_.services(), " "))) +
                         variable("names", host_names()) +
                         variable("email", description_.certificates.empty() ? description_.email : "") +
                         variable("acme_server", description_.acme_server) +
                         variable("acme_key_id", description_.acme_key_id) +
                         variable("acme_key", description_.acme_key) +
                         variable("node_id", node == nullptr ? "" : std::to_string(node->id())) +
                         variable("recovered", node == nullptr ? "" : node->recovery));
    std::string text = variable("repository", description_.backup_repository) +
                       variable("chain", home_settings(deployment_).chain_id.substr(0, 16)) +
                       variable("age_max", std::to_string(description_.backup_age_max_s()));
    for (const std::string& service : host_.services()) {
      if (service == kFeed) continue;
      text += variable(service + "_password",
                       inventory_.derived_secret("backup/" + (service == kNode ? host_.key() : service)));
    }
    for (const auto& [name, value] : description_.backup_environment)
      text += fmt::format("export {}", variable(name, value));
    put("backup.conf", text, kSecret);
  }

  const Deployment& deployment_;
  const Description& description_;
  const Inventory& inventory_;
  const Host& host_;
  DerivedFiles& files_;
};

std::string prometheus_jobs(const Deployment& deployment) {
  std::string text = std::string(kWrittenBy) + packaged("prometheus.yml");
  const auto add_job = [&](std::string_view name, std::string_view path, const std::string& targets) {
    if (targets.empty()) return;
    text += fmt::format(
        "  - job_name: {}\n    scheme: https\n    metrics_path: {}\n    authorization: {{credentials: "
        "\"{}\"}}\n"
        "    static_configs:\n      - targets:\n{}",
        name, path, monitoring_token(deployment.inventory), targets);
  };
  std::string all_targets;
  for (const std::string_view service : {kNode, kPortal, kConnector}) {
    std::string targets;
    for (const Host& host : deployment.description.hosts) {
      if (const auto name = host.names.find(service); name != host.names.end())
        targets += fmt::format("          - \"{}\"\n", name->second.address.text());
    }
    add_job(service == kNode ? "circula" : fmt::format("circula-{}", service), kMetricsPath, targets);
    all_targets += targets;
  }
  add_job("circula-host", "/.well-known/circula/host", all_targets);
  return text;
}

}  // namespace

Result<DerivedFiles> derived_files(const Deployment& deployment) {
  const Inventory& inventory = deployment.inventory;
  DerivedFiles files{{"policy.txt", {ledger::policy_file(*inventory.genesis)}},
                     {"prometheus.yml", {prometheus_jobs(deployment)}}};
  for (const Host& host : deployment.description.hosts) {
    CIRCULA_TRY(HostFiles(deployment, host, files).add_all());
  }
  add_staff_files(deployment, files);
  for (const Institution& other : deployment.description.institutions) {
    if (std::ranges::contains(other.member.organisation.kinds(), ledger::proto::ORG_KIND_BANK))
      files[fmt::format("institutions/{}/settlement-bank.txt", other.name)] = {
          packaged("settlement-bank.txt")};
    if (other.role == ledger::proto::MEMBER_ROLE_UNSPECIFIED) {
      files[fmt::format("institutions/{}/policy.txt", other.name)] = files["policy.txt"];
      continue;
    }
    CIRCULA_TRY(auto invite, read_text(inventory.path_of(*inventory.node_of(other.key()), "invite.json")));
    files[fmt::format("institutions/{}/invite.json", other.name)] = {std::move(invite), kSecret};
  }
  return files;
}

}  // namespace circula::cli::deploy
