#include "cli/consortium/node_setup.h"

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/json.hpp>

#include "cli/shell/free_port.h"
#include "client/files/local_file.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "crypto/try.h"
#include "ledger/proof/trust_policy.h"
#include "node/peers/host_port.h"

namespace circula::cli {
namespace {

std::string toml_text(const std::string& text) { return boost::json::serialize(boost::json::string(text)); }

// As seen from `directory`, when it is in there: so that it can be moved as a whole.
std::string path_from(const std::string& directory, const std::string& path) {
  return path.starts_with(directory + "/") ? path.substr(directory.size() + 1) : path;
}

// On loopback as the address says; elsewhere it may be one of a gateway's, so the node takes what comes.
std::string listen_for(const std::string& text) {
  auto address = node::parse_host_port(text, "address");
  if (!address) return text;
  boost::system::error_code failed;
  auto ip = boost::asio::ip::make_address(address->host, failed);
  if (failed) {
    boost::asio::io_context io;
    const auto found = boost::asio::ip::tcp::resolver(io).resolve(address->host, "", failed);
    ip = failed || found.empty() ? boost::asio::ip::address() : found.begin()->endpoint().address();
  }
  address->host = ip.is_loopback() ? ip.to_string() : ip.is_v6() ? "::" : "0.0.0.0";
  return address->text();
}

struct Listeners {
  std::string peers, http, inner;
};

// Ports that stay: what is written down elsewhere must find the node after its next start.
Result<Listeners> choose_listeners(const NewNode& node, const ledger::Genesis& genesis, std::string peers) {
  Listeners chosen{peers.empty() ? listen_for(node.address) : std::move(peers), {}, {}};
  std::set<std::uint16_t> taken;  // also by founders on this machine that have not started yet
  for (const auto& hint : genesis.message().addresses()) {
    if (const auto address = node::parse_host_port(hint.address(), "address")) taken.insert(address->port);
  }
  if (const auto own = node::parse_host_port(chosen.peers, "--listen"))
    taken.insert(own->port);
  else
    return error(Code::E_USAGE, own.error().detail, "--listen");
  CIRCULA_TRY(auto port, take_free_ports(2, taken));
  chosen.http = "127.0.0.1:" + std::to_string(port);
  chosen.inner = "127.0.0.1:" + std::to_string(port + 1);
  return chosen;
}

std::string node_toml(const NewNode& node, const std::string& directory, const Listeners& listeners) {
  std::string text = "node_id = " + std::to_string(node.node_id) + "\ngenesis = \"genesis.json\"\n" +
                     (node.invite.empty() ? "" : "invite = \"invite.json\"\n") +
                     "data_dir = \"data\"\nkeys_dir = " + toml_text(path_from(directory, node.keys)) +
                     "\n\n[listen]\npeers = " + toml_text(listeners.peers) +
                     "\nhttp = " + toml_text(listeners.http) + "\noperator = " + toml_text(listeners.inner) +
                     "\n";
  for (const node::proto::Neighbour& neighbour : node.neighbours) {
    text += "\n[[peers]]\nid = " + std::to_string(neighbour.node_id()) +
            "\naddress = " + toml_text(neighbour.address()) + "\n";
  }
  return text;
}

Result<void> write_files(const NewNode& node, const ledger::Genesis& genesis, const std::string& directory,
                         const std::string& toml) {
  auto written = write_text_once(directory + "/genesis.json", ledger::write_genesis_file(node.genesis));
  if (written) written = write_text_once(directory + "/policy.txt", ledger::policy_file(genesis));
  if (written && !node.invite.empty()) written = write_text(directory + "/invite.json", node.invite);
  if (written) written = write_text_once(directory + "/node.toml", toml);
  return written;
}

// The home's commands ask this node from now on, unless they ask another one.
Result<void> settle_home(const Home& home, const ledger::Genesis& genesis, const std::string& directory,
                         const Listeners& listeners) {
  if (!home.has_settings || (!home.settings.chain_id.empty() && !home.settings.url.empty())) return {};
  CIRCULA_TRY(auto base, absolute_path(home.directory));
  Settings settings = home.settings;
  settings.url = "http://" + listeners.http;
  settings.operator_url = "http://" + listeners.inner;
  settings.chain_id = crypto::to_hex(genesis.chain_id().view());
  settings.origin = genesis.message().origin();
  settings.clock = genesis.message().clock() == ledger::proto::CLOCK_WALL ? "wall" : "scripted";
  settings.profile =
      genesis.message().profile() == ledger::proto::PROFILE_PRODUCTION ? "production" : "rehearsal";
  settings.policy = path_from(base, directory + "/policy.txt");
  settings.genesis = path_from(base, directory + "/genesis.json");
  return write_settings(home.directory, settings);
}

}  // namespace

Result<std::string> node_directory(const Home& home, const std::string& given) {
  return absolute_path(given.empty() ? home.path("node") : given);
}

Result<std::optional<OwnMember>> own_member(
    const Home& home, const std::string& directory,
    const google::protobuf::RepeatedPtrField<ledger::proto::Member>& members) {
  for (const std::string& keys :
       {directory + "/keys", directory + "/node/keys", home.path("node/keys"), home.path("keys")}) {
    const std::string path = keys + "/transport.pem";
    if (!exists(path)) continue;
    const auto key = crypto::read_key_file(path);
    if (!key) return error(Code::E_KEY_FILE, UserMessage("{}: {}", path, key.error().detail));
    const auto found =
        std::ranges::find(members, key->public_key().text(), &ledger::proto::Member::transport_key);
    if (found == members.end()) continue;
    CIRCULA_TRY(auto place, absolute_path(keys));
    return OwnMember{*found, place};
  }
  return std::nullopt;
}

Result<NodeReady> set_up_node(const Home& home, const NewNode& node, const NodePlace& place) {
  const std::string config = place.directory + "/node.toml";
  if (exists(config))
    return error(Code::E_FILE,
                 UserMessage("{} already exists; start that node with `circula node run --config {}`, or "
                             "move the file away to use another chain or invite",
                             config, config));
  CIRCULA_TRY(auto genesis, ledger::Genesis::decode(node.genesis.genesis));
  CIRCULA_TRY(auto listeners, choose_listeners(node, genesis, place.listen));
  const std::string toml = node_toml(node, place.directory, listeners);
  CIRCULA_TRY(write_files(node, genesis, place.directory, toml));
  CIRCULA_TRY(settle_home(home, genesis, place.directory, listeners));
  return NodeReady{
      config, "http://" + listeners.http,
      tr("Node {} is set up for {}\n", node.node_id, genesis.message().origin()) +
          aligned_rows({{tr("fingerprint"), tr("{} (compare it by telephone)", genesis.fingerprint())},
                        {tr("directory"), place.directory}})};
}

Result<std::optional<NewNode>> founding_node(const Home& home, const std::string& directory,
                                             const ledger::GenesisFile& file) {
  CIRCULA_TRY(auto genesis, ledger::Genesis::decode(file.genesis));
  CIRCULA_TRY(auto own, own_member(home, directory, genesis.configuration().members()));
  if (!own) return std::nullopt;
  NewNode node;
  node.genesis = file;
  node.node_id = own->member.node_id();
  node.keys = own->keys;
  for (const auto& hint : genesis.message().addresses()) {
    if (hint.node_id() == node.node_id) node.address = hint.address();
  }
  return node;
}

}  // namespace circula::cli
