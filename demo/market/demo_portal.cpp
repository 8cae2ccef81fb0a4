#include "demo/market/demo_portal.h"

#include <fmt/core.h>
#include <boost/json.hpp>
#include <thread>

#include "cli/shell/program.h"
#include "client/files/local_file.h"
#include "client/nodes/node_client.h"
#include "client/nodes/subject_path.h"
#include "crypto/try.h"
#include "demo/market/demo_portal_samples.h"
#include "services/portal/token.h"

namespace circula::cli {
namespace {

// The nodes use 15 ports of a row of 16 (cli/shell/free_port.h). While they run, no other demo takes the last.
int demo_portal_port(const Cluster& cluster) { return cluster.nodes.back().operator_port + 1; }

Result<void> configure_demo_portal(const Cluster& cluster, Language language, int mail_port,
                                   const std::string& hosting) {
  boost::json::array nodes;
  for (const ClusterNode& node : cluster.nodes) {
    if (node.voter) nodes.emplace_back(node.url());
  }
  const std::string home = cluster.home(kDemoPortalOperator);
  CIRCULA_TRY(write_text(home + "/logo.svg", kDemoLogo));
  return write_text(home + "/portal.toml",
                    demo_portal_settings(language, boost::json::serialize(nodes), demo_portal_port(cluster),
                                         mail_port, hosting));
}

}  // namespace

std::string demo_portal_origin(const Cluster& cluster) {
  return fmt::format("http://127.0.0.1:{}", demo_portal_port(cluster));
}

Result<void> await_ready(const ProcessName& process, const std::string& origin, const std::string& log) {
  CIRCULA_TRY(auto client, node::HttpClient::make({origin}));
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  while (is_running(process) && !interrupted() && std::chrono::steady_clock::now() < deadline) {
    if (const auto reply = client.get("/readyz"); reply && reply->status == 200) return {};
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
  CIRCULA_TRY(const auto output, read_text(log));
  return error(Code::E_UNAVAILABLE,
               UserMessage("the service at {} did not become ready:\n{}", origin, output));
}

Result<void> list_demo_portal(const Cluster& cluster) {
  for (const ClusterNode& node : cluster.nodes) {
    const std::string path = cluster.node_directory(node) + "/node.toml";
    CIRCULA_TRY(const auto settings, read_text(path));
    CIRCULA_TRY(write_text(
        path, fmt::format("{}\n[http]\nportals=[\"{}\"]\n", settings, demo_portal_origin(cluster))));
  }
  return {};
}

Result<std::unique_ptr<DemoPortal>> DemoPortal::start(const Cluster& cluster, Language language,
                                                      const std::string& hosting) {
  CIRCULA_TRY(auto mailbox, DemoMailbox::start());
  CIRCULA_TRY(configure_demo_portal(cluster, language, mailbox->port(), hosting));
  const std::string home = cluster.home(kDemoPortalOperator), log = cluster.directory + "/portal.log";
  CIRCULA_TRY(run_command({"key", "new", "portal", "--usage", "system", "--home", home}));
  CIRCULA_TRY(run_command({"submit", "key", "add", "portal", "--yes", "--home", home}));
  CIRCULA_TRY(auto client, node::HttpClient::make({demo_portal_origin(cluster)}));
  CIRCULA_TRY(const auto process, start_self({"portal", "run", "--home", home}, log, Outlives::kNo));
  auto started = std::make_unique<DemoPortal>(process, std::move(client), std::move(mailbox));
  CIRCULA_TRY(await_ready(process, demo_portal_origin(cluster), log));
  return started;
}

DemoPortal::~DemoPortal() { (void)stop_processes({process_}, std::chrono::seconds(10)); }

Result<std::string> DemoPortal::token_of(const crypto::SigningKey& key) const {
  return portal::sign_token(client_.origin(), key);
}

Result<std::string> DemoPortal::ask(const crypto::SigningKey* key, std::string_view method,
                                    const std::string& target, std::string_view content_type,
                                    std::string_view body, node::HttpHeaders headers) {
  if (key != nullptr) {
    CIRCULA_TRY(const auto token, token_of(*key));
    headers["Authorization"] = "Bearer " + token;
  }
  CIRCULA_TRY(auto reply,
              client_.request(method, target, content_type, body, headers, std::chrono::minutes(1)));
  if (reply.status >= 300) return error_of_problem(reply.status, reply.body);
  return std::move(reply.body);
}

Result<std::string> DemoPortal::post(const std::string& target, const boost::json::object& body) {
  return ask(nullptr, "POST", target, "application/json", boost::json::serialize(body));
}

Result<std::string> DemoPortal::get(const crypto::SigningKey& key, const std::string& target) {
  return ask(&key, "GET", target, {}, {});
}

Result<std::string> DemoPortal::post(const crypto::SigningKey& key, const std::string& target,
                                     const boost::json::object& body) {
  return ask(&key, "POST", target, "application/json", boost::json::serialize(body));
}

Result<std::string> DemoPortal::upload(const crypto::SigningKey& key, const GeneratedDocument& document) {
  std::string target = "/v1/documents";
  if (!document.asked_to_sign.empty()) target += "?for=" + document.asked_to_sign;
  node::HttpHeaders headers{{"Circula-File-Name", percent_encoded(document.name)}};
  if (!document.salt.empty()) headers["Circula-Salt"] = document.salt;
  return ask(&key, "POST", target, "application/octet-stream", document.content, std::move(headers));
}

}  // namespace circula::cli
