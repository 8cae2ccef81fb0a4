#include "cli/deploy/inventory.h"

#include <boost/json.hpp>
#include <sstream>

#include "cli/deploy/staff.h"
#include "client/files/local_file.h"
#include "client/text/json_fields.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/format/json_view.h"
#include "ledger/format/membership.h"

namespace circula::cli::deploy {
namespace {

constexpr std::string_view kInventoryFile = "private/inventory.json", kHoldersFile = "private/staff.json",
                           kInventoryFormat = "circula-deployment-1";

Result<void> load_inventory(Inventory& inventory) {
  CIRCULA_TRY(const auto text, read_text(inventory.path("genesis.json")));
  CIRCULA_TRY(inventory.genesis_file, ledger::read_genesis_file(text));
  CIRCULA_TRY(inventory.genesis, ledger::Genesis::decode(inventory.genesis_file.genesis));
  CIRCULA_TRY(inventory.secret, read_text(inventory.path("private/secret")));
  CIRCULA_TRY(const auto stored, read_own_json(inventory.path(kInventoryFile)));
  if (text_at(stored, "format") != kInventoryFormat)
    return error(Code::E_FILE,
                 UserMessage("{} needs a newer release of circula", inventory.path(kInventoryFile)));
  inventory.terms = object_at(stored, "terms");
  if (const std::string path = inventory.path(kHoldersFile); exists(path)) {
    CIRCULA_TRY(const auto holders, read_own_json(path));
    auto staff = boost::json::try_value_to<decltype(inventory.staff)>(boost::json::value(holders));
    if (!staff) return error(Code::E_FILE, UserMessage("{} needs a newer release of circula", path));
    inventory.staff = *std::move(staff);
  }
  for (const boost::json::value& service : array_at(stored, "services"))
    inventory.services.emplace(service.is_string() ? service.get_string().c_str() : "");
  for (const boost::json::value& item : array_at(stored, "nodes")) {
    const boost::json::object& row = object_in(item);
    Node node{text_at(row, "place"), {}, text_at(row, "address"), text_at(row, "recovery")};
    CIRCULA_TRY(ledger::message_from_json(object_at(row, "member"), node.member));
    inventory.nodes.push_back(std::move(node));
  }
  return {};
}

std::vector<Error> contradictions(const Description& description, const Inventory& inventory) {
  std::vector<Error> faults;
  const auto fault = [&](UserMessage what, std::string key) {
    faults.push_back(error(Code::E_CONFIG, std::move(what), std::move(key)));
  };
  if (!inventory.genesis) {
    if (description.host_of(kNode) == nullptr)
      fault("the exchange founds the chain, so one of its hosts must run a node at first", "hosts");
    return faults;
  }
  for (const auto& [key, value] : founding_terms(description)) {
    const std::string before = text_at(inventory.terms, key);
    if (before == value.get_string()) continue;
    const UserMessage cause = before.empty()
                                  ? UserMessage("the chain was founded without this line; remove it")
                                  : UserMessage("the chain was founded with {}; restore that value", before);
    fault(cause.followed_by(
              UserMessage("`circula decide` changes a running chain, and to abandon one that has never "
                          "run, delete {} and the home",
                          inventory.directory)),
          key);
  }
  // A renamed host would get a new node in place of its healthy one.
  for (const Host& host : description.hosts) {
    if (!host.names.contains(kNode) || inventory.node_of(host.key()) != nullptr) continue;
    const auto former = std::ranges::find(inventory.nodes, host.address.text(), &Node::address);
    if (former != inventory.nodes.end() && !description.source.at_path(former->place))
      fault(UserMessage("this is the address of {}; a host cannot be renamed, so restore that name",
                        former->place),
            host.key() + ".address");
  }
  return faults;
}

Result<void> check_home(const Home& home, const Description& description, const Inventory& inventory) {
  const std::string chain = inventory.genesis ? crypto::to_hex(inventory.genesis->chain_id().view()) : "";
  if (!inventory.genesis && !home.settings.chain_id.empty())
    return error(Code::E_FILE,
                 UserMessage("the home {} is already on a chain, but {} has no genesis; restore that "
                             "directory, or found another chain with --home NEW-DIRECTORY",
                             home.directory, inventory.directory));
  const bool is_foreign = (!home.settings.chain_id.empty() && home.settings.chain_id != chain) ||
                          (!home.settings.oid.empty() && home.settings.oid != description.exchange.oid());
  if (is_foreign || (inventory.genesis && !exists(home.path("keys"))))
    return error(Code::E_FILE, UserMessage("{} is not the home of this deployment; choose that with --home",
                                           home.directory));
  return {};
}

}  // namespace

std::string Inventory::path_of(const Node& node, std::string_view name) const {
  return path(fmt::format("private/nodes/{}{}{}", node.id(), name.empty() ? "" : "/", name));
}

bool Inventory::is_founding(const Node& node) const {
  return genesis && ledger::find_member(genesis->configuration(), node.id()) != nullptr;
}

const Node* Inventory::node_of(const std::string& place) const {
  const auto found = std::ranges::find(nodes.rbegin(), nodes.rend(), place, &Node::place);
  return found == nodes.rend() ? nullptr : &*found;
}

std::vector<Node> Inventory::current_nodes(const Description& description) const {
  std::vector<Node> current;
  const auto add = [&](const std::string& place, ledger::proto::MemberRole role, const std::string& address) {
    const Node* node = node_of(place);
    if (node == nullptr || role == ledger::proto::MEMBER_ROLE_UNSPECIFIED) return;
    current.push_back(*node);
    current.back().member.set_role(role);
    current.back().address = address;
  };
  for (const Host& host : description.hosts) {
    if (host.names.contains(kNode)) add(host.key(), ledger::proto::MEMBER_ROLE_VOTER, host.address.text());
  }
  for (const Institution& other : description.institutions)
    add(other.key(), other.role, other.member.address);
  std::ranges::sort(current, {}, &Node::id);
  return current;
}

std::string Inventory::derived_secret(const std::string& purpose) const {
  return crypto::to_hex(crypto::hmac_sha256(crypto::as_bytes(secret), crypto::as_bytes(purpose)).view());
}

Result<Deployment> open_deployment(Shell& shell, const std::string& description_path) {
  CIRCULA_TRY(auto description, read_description(description_path));
  CIRCULA_TRY(auto home, shell.home());
  Inventory inventory;
  inventory.directory = std::filesystem::path(description_path).parent_path() / "deployment";
  if (exists(inventory.path("genesis.json"))) {
    CIRCULA_TRY(load_inventory(inventory));
  }
  if (const auto faults = contradictions(description, inventory); !faults.empty())
    return description.refusal(faults);
  CIRCULA_TRY(check_home(home, description, inventory));
  Deployment deployment{std::move(description), std::move(inventory), std::move(home)};
  CIRCULA_TRY(check_staff(deployment));
  return deployment;
}

Result<void> save_inventory(const Inventory& inventory) {
  if (!inventory.staff.empty()) {
    CIRCULA_TRY(write_text(inventory.path(kHoldersFile), pretty(boost::json::value_from(inventory.staff))));
  }
  boost::json::array nodes;
  for (const Node& node : inventory.nodes) {
    nodes.push_back(boost::json::object{{"place", node.place},
                                        {"member", ledger::json_view(node.member)},
                                        {"address", node.address},
                                        {"recovery", node.recovery}});
  }
  return write_text(inventory.path(kInventoryFile),
                    pretty(boost::json::object{{"format", kInventoryFormat},
                                               {"terms", inventory.terms},
                                               {"services", boost::json::value_from(inventory.services)},
                                               {"nodes", std::move(nodes)}}));
}

boost::json::object founding_terms(const Description& description) {
  boost::json::object terms;
  for (const node::ConfigKey& key : description_keys()) {
    if (!key.name.starts_with("chain.") && !key.name.starts_with("exchange.")) continue;
    if (key.name == "exchange.fee") continue;
    std::ostringstream text;
    if (const auto value = description.source.at_path(key.name)) text << value;
    terms[key.name] = text.str();
  }
  return terms;
}

}  // namespace circula::cli::deploy
