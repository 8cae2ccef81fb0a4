#include "cli/deploy/provision.h"

#include <fmt/format.h>
#include <boost/json.hpp>

#include "cli/consortium/founding_switches.h"
#include "cli/consortium/founding_terms.h"
#include "cli/deploy/staff.h"
#include "client/files/local_file.h"
#include "client/home/key_store.h"
#include "client/nodes/names.h"
#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/format/json_field.h"
#include "ledger/proof/trust_policy.h"
#include "node/chain/invite.h"
#include "node/runtime/clock.h"
#include "services/common/jwt.h"

namespace circula::cli::deploy {
namespace {

namespace proto = ledger::proto;

// `circula node invite` takes the ids just above the highest, which this command cannot see without the chain.
constexpr std::uint32_t kLaterIdStep = 100;

Result<void> add_node(Shell& shell, Inventory& inventory, Node node, bool is_own) {
  const std::uint32_t last = inventory.nodes.empty() ? 0 : inventory.nodes.back().id();
  const std::uint32_t id = inventory.genesis ? (last / kLaterIdStep + 1) * kLaterIdStep : last + 1;
  node.member.set_node_id(id);
  if (is_own) {
    CIRCULA_TRY(const auto keys, make_node_keys(shell, inventory.path_of(node)));
    node.member.MergeFrom(keys);
  }
  inventory.nodes.push_back(std::move(node));
  return {};
}

Result<void> add_own_nodes(Shell& shell, Deployment& deployment, const std::set<std::string>& lost) {
  for (const Host& host : deployment.description.hosts) {
    if (!host.names.contains(kNode)) continue;
    if (deployment.inventory.node_of(host.key()) != nullptr && !lost.contains(host.key())) continue;
    Node node{host.key(), {}, host.address.text()};
    node.member.set_oid(deployment.description.exchange.oid());
    node.member.set_role(proto::MEMBER_ROLE_VOTER);
    CIRCULA_TRY(add_node(shell, deployment.inventory, std::move(node), true));
  }
  return {};
}

// They are invited instead of being founders, who would have to sign the genesis and return it.
Result<void> add_foreign_nodes(Shell& shell, Deployment& deployment) {
  for (const Institution& other : deployment.description.institutions) {
    const Node* known = deployment.inventory.node_of(other.key());
    if (other.role == proto::MEMBER_ROLE_UNSPECIFIED ||
        (known != nullptr && known->member.transport_key() == other.member.node.transport_key()))
      continue;
    Node node{other.key(), other.member.node, other.member.address};
    node.member.set_oid(other.member.organisation.oid());
    node.member.set_role(other.role);
    CIRCULA_TRY(add_node(shell, deployment.inventory, std::move(node), false));
  }
  return {};
}

// The new node uses its invite to find the others. They accept it once the ledger has added it.
Result<void> invite_node(Shell& shell, const Deployment& deployment, const Node& guest) {
  const Inventory& inventory = deployment.inventory;
  const Node& inviter = inventory.nodes.front();
  CIRCULA_TRY(const auto key, open_key_file(shell, inventory.path_of(inviter, "keys/node.pem")));
  node::InviteFile file{inventory.genesis_file, {}, {}};
  *file.invite.mutable_guest() = guest.member;
  file.invite.mutable_guest()->set_role(proto::MEMBER_ROLE_LEARNER);
  file.invite.set_address(guest.address);
  file.invite.set_expires_at_ms(node::wall_ms() + node::kInviteLifetimeMs);
  file.invite.set_host(inviter.id());
  file.invite.set_host_key(inviter.member.node_key());
  for (const Node& other : inventory.current_nodes(deployment.description)) {
    if (other.id() == guest.id()) continue;
    node::proto::Neighbour& neighbour = *file.invite.add_neighbours();
    neighbour.set_node_id(other.id());
    neighbour.set_transport_key(other.member.transport_key());
    neighbour.set_address(other.address);
  }
  file.signature = node::sign_invite(key, inventory.genesis->chain_id(), file.invite);
  return write_text(inventory.path_of(guest, "invite.json"), node::write_invite(file));
}

// A draft that needs an organisation's officer names its lowest key, which must not be the one in a safe.
Result<ledger::KeyHandle> make_further_officer(Shell& shell, const Home& home, const std::string& name,
                                               const ledger::KeyHandle& first, bool is_encrypted) {
  while (!exists(home.path("keys/" + name + ".pub"))) {
    const auto key = first.scheme() == crypto::Scheme::kSm2
                         ? crypto::MemberKey(crypto::Sm2Key::generate())
                         : crypto::MemberKey(crypto::SigningKey::generate());
    if (std::visit([](const auto& one) { return one.public_key(); }, key) < first.public_key()) continue;
    CIRCULA_TRY(import_key(shell, home, name, "officer", is_encrypted, key));
  }
  return find_key(shell, home, name);
}

// Returns the key that signs the genesis. A recovery, of the chain or of a member's key, needs two officers.
Result<ledger::KeyHandle> make_staff_keys(Shell& shell, const Deployment& deployment,
                                          proto::GenesisOrganisation& exchange) {
  const Description& description = deployment.description;
  const bool has_staff = !description.staff.empty(),
             is_encrypted = has_staff || shell.has_passphrase_source();
  for (const Person& person : description.staff) {
    if (!person.file) continue;
    proto::GenesisKey& key = *exchange.add_keys();
    key.set_public_key(std::string(person.file->key.text()));
    key.set_usage(std::ranges::find(kFirstRecordKeys, person.role, &RecordKey::usage)->number);
    key.set_possession(person.file->possession_on({}));
  }
  // An officer key cannot sign for the exchange's fee, so somebody must have a CDO key.
  const bool has_cdo = std::ranges::contains(description.staff, "cdo", &Person::role);
  for (const RecordKey& wanted : kFirstRecordKeys) {
    if (wanted.usage == "finance" ? has_staff || !description.is_pilot : wanted.usage == "cdo" && has_cdo)
      continue;
    CIRCULA_TRY(const auto key, make_key_once(shell, deployment.home, std::string(wanted.name), wanted.usage,
                                              is_encrypted, description.scheme));
    CIRCULA_TRY(add_founding_key(key, wanted.number, exchange));
  }
  CIRCULA_TRY(auto officer, find_key(shell, deployment.home, "officer"));
  // The last officer key needs no recovery rule: a spare in a safe is as strong as any recovery that one
  // organisation could approve for itself, and its use is public.
  Home safe;
  safe.directory = deployment.inventory.path("spare");
  for (const auto& [home, name] : {std::pair(deployment.home, "second-officer"), std::pair(safe, "spare")}) {
    CIRCULA_TRY(const auto key, make_further_officer(shell, home, name, officer, is_encrypted));
    CIRCULA_TRY(add_founding_key(key, proto::KEY_USAGE_OFFICER, exchange));
  }
  return officer;
}

// A service starts unattended, so its key has no passphrase.
Result<std::vector<ledger::KeyHandle>> make_service_keys(Shell& shell, Deployment& deployment) {
  std::vector<ledger::KeyHandle> keys;
  for (const std::string_view service : {kPortal, kConnector, kFeed}) {
    if (deployment.description.host_of(service) == nullptr ||
        !deployment.inventory.services.emplace(service).second)
      continue;
    CIRCULA_TRY(auto key, make_key_once(shell, deployment.home, std::string(service), "system", false));
    keys.push_back(std::move(key));
  }
  return keys;
}

Result<proto::Genesis> chain_terms(Shell& shell, const Description& description) {
  Arguments options;
  options.set("origin", {description.origin});
  options.set("switches",
              description.switches.empty() ? std::vector<std::string>{"all"} : description.switches);
  proto::Genesis message;
  CIRCULA_TRY(add_founding_terms(options, message));
  CIRCULA_TRY(choose_switches(shell, options, message));
  message.mutable_parameters()->set_notice_working_days(description.notice_days);
  proto::SettlementBank& bank = *message.add_settlement_banks();
  bank.set_exchange(description.exchange.oid());
  bank.set_currency("CNY");
  bank.set_bank(description.settlement_bank);
  return message;
}

Result<void> found_chain(Shell& shell, Deployment& deployment,
                         std::span<const ledger::KeyHandle> service_keys) {
  auto& [description, inventory, home] = deployment;
  CIRCULA_TRY(auto message, chain_terms(shell, description));
  proto::GenesisOrganisation& exchange = *message.add_organisations() = description.exchange;
  CIRCULA_TRY(const auto officer, make_staff_keys(shell, deployment, exchange));
  for (const ledger::KeyHandle& key : service_keys) {
    CIRCULA_TRY(add_founding_key(key, proto::KEY_USAGE_SYSTEM, exchange));
  }
  for (const Institution& other : description.institutions)
    *message.add_organisations() = other.member.organisation;
  std::ranges::sort(*message.mutable_organisations(), {}, &proto::GenesisOrganisation::oid);
  for (const Node& node : inventory.nodes) {
    *message.mutable_configuration()->add_members() = node.member;
    proto::AddressHint& hint = *message.add_addresses();
    hint.set_node_id(node.id());
    hint.set_address(node.address);
  }
  CIRCULA_TRY(inventory.genesis, ledger::Genesis::decode(ledger::serialise_canonical(message)));
  CIRCULA_TRY(const auto signature, officer.sign(ledger::genesis_statement(inventory.genesis->chain_id())));
  inventory.genesis_file = {inventory.genesis->bytes(), {{officer.public_key(), signature}}};
  inventory.terms = founding_terms(description);
  inventory.secret = crypto::to_hex(crypto::random_fixed<crypto::Digest>().view());
  CIRCULA_TRY(write_text(inventory.path("private/secret"), inventory.secret));
  CIRCULA_TRY(save_inventory(inventory));
  return write_text_once(inventory.path("genesis.json"), ledger::write_genesis_file(inventory.genesis_file));
}

// The home renews its policy by itself.
Result<void> connect_home(const Deployment& deployment, const std::string& directory) {
  const Inventory& inventory = deployment.inventory;
  if (!exists(directory + "/policy.txt")) {
    CIRCULA_TRY(write_text(directory + "/policy.txt", ledger::policy_file(*inventory.genesis)));
  }
  CIRCULA_TRY(
      write_text_once(directory + "/genesis.json", ledger::write_genesis_file(inventory.genesis_file)));
  return write_settings(directory, home_settings(deployment));
}

// So that commands accept @exchange and the institutions' names. An existing alias is kept.
Result<void> add_aliases(const Deployment& deployment) {
  CIRCULA_TRY(auto aliases, read_aliases(deployment.home));
  const std::size_t known = aliases.size();
  aliases.emplace("exchange", deployment.description.exchange.oid());
  for (const Institution& other : deployment.description.institutions)
    aliases.emplace(other.name, other.member.organisation.oid());
  if (aliases.size() == known) return {};
  return write_text(deployment.home.path("aliases.json"), pretty(boost::json::value_from(aliases)));
}

}  // namespace

Result<void> provision(Shell& shell, Deployment& deployment, const std::set<std::string>& lost) {
  Inventory& inventory = deployment.inventory;
  std::error_code failed;
  std::filesystem::create_directory(inventory.directory, failed);
  std::filesystem::permissions(inventory.directory, std::filesystem::perms::owner_all, failed);
  CIRCULA_TRY(check_writable(inventory.path("private/secret")));
  const std::size_t known = inventory.nodes.size();
  CIRCULA_TRY(const auto service_keys, make_service_keys(shell, deployment));
  CIRCULA_TRY(add_own_nodes(shell, deployment, lost));
  if (!inventory.genesis) {
    CIRCULA_TRY(found_chain(shell, deployment, service_keys));
  }
  CIRCULA_TRY(add_foreign_nodes(shell, deployment));
  for (const Node& node : std::span(inventory.nodes).subspan(known)) {
    if (inventory.is_founding(node)) continue;
    CIRCULA_TRY(invite_node(shell, deployment, node));
  }
  CIRCULA_TRY(const bool has_new_staff, remember_staff(deployment));
  if (known != inventory.nodes.size() || !service_keys.empty() || has_new_staff) {
    CIRCULA_TRY(save_inventory(inventory));
  }
  CIRCULA_TRY(add_aliases(deployment));
  if (deployment.home.settings.url == home_settings(deployment).url) return {};
  CIRCULA_TRY(connect_home(deployment, deployment.home.directory));
  return exists(inventory.path("spare/keys")) ? connect_home(deployment, inventory.path("spare"))
                                              : Result<void>();
}

Settings home_settings(const Deployment& deployment) {
  const proto::GenesisOrganisation& exchange = deployment.description.exchange;
  Settings settings;
  settings.name = exchange.profile().name();
  settings.oid = exchange.oid();
  for (const int kind : exchange.kinds())
    settings.kinds.push_back(ledger::enum_text(*proto::OrgKind_descriptor()->FindValueByNumber(kind)));
  settings.url = fmt::to_string(fmt::join(deployment.description.node_urls(), ","));
  settings.chain_id = crypto::to_hex(deployment.inventory.genesis->chain_id().view());
  settings.origin = deployment.description.origin;
  settings.clock = "wall";
  settings.profile = "production";
  settings.policy = "policy.txt";
  settings.genesis = "genesis.json";
  return settings;
}

}  // namespace circula::cli::deploy
