#include "cli/consortium/operator_client.h"

#include <filesystem>

#include "cli/consortium/cluster.h"
#include "client/files/local_file.h"
#include "crypto/try.h"
#include "node/api/operator_token.h"

namespace circula::cli {
namespace {

// The configurations that `node join` and `up` write for a home.
std::vector<std::string> node_configs(const Home& home) {
  std::vector<std::string> paths{home.path("node/node.toml")};
  if (home.settings.genesis.empty()) return paths;
  const std::string directory = std::filesystem::path(home.resolve(home.settings.genesis)).parent_path();
  paths.push_back(directory + "/node.toml");
  if (const auto cluster = read_cluster(directory)) {
    for (const ClusterNode& node : cluster->nodes)
      paths.push_back(cluster->node_directory(node) + "/node.toml");
  }
  return paths;
}

Result<NodeClient> client_with_token(Shell& shell, const std::string& url, std::string token) {
  CIRCULA_TRY(auto client, NodeClient::make_for(shell, url));
  client.use_operator_token(std::move(token));
  return client;
}

// If the file is missing, the node's response or the failure to connect is the better explanation.
Result<std::string> read_token(const node::NodeConfig& config) {
  const std::string path = node::api::operator_token_path(config.data_dir);
  return exists(path) ? read_text(path) : std::string();
}

std::string operator_url(const node::NodeConfig& config) { return "http://" + config.listen_operator.text(); }

}  // namespace

Result<NodeClient> operator_client(Shell& shell, const node::NodeConfig& config) {
  if (config.listen_operator.port == 0)
    return error(Code::E_CONFIG, "this command requires a fixed port: set one and restart the node",
                 "listen.operator");
  CIRCULA_TRY(auto token, read_token(config));
  return client_with_token(shell, operator_url(config), std::move(token));
}

Result<NodeClient> operator_client(Shell& shell, const Arguments& arguments) {
  if (arguments.has("config")) {
    CIRCULA_TRY(const auto config, node::read_config(arguments.text("config")));
    if (!arguments.has("url")) return operator_client(shell, config);
    CIRCULA_TRY(auto token, read_token(config));
    return client_with_token(shell, arguments.text("url"), std::move(token));
  }
  CIRCULA_TRY(const auto url, shell.operator_url());
  CIRCULA_TRY(const auto home, shell.home());
  for (const std::string& path : node_configs(home)) {
    const auto config = node::read_config(path);
    if (config && operator_url(*config) == url) return operator_client(shell, *config);
  }
  return client_with_token(shell, url, {});
}

}  // namespace circula::cli
