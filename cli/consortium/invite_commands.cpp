// node init|invite|join: how a node that is not in genesis comes to follow the chain. What it may do there is
// for the members to decide (voter_commands.cpp).
#include <sys/stat.h>
#include <unistd.h>
#include <algorithm>
#include <boost/json.hpp>

#include "cli/consortium/member_plan.h"
#include "cli/consortium/node_setup.h"
#include "cli/shell/command.h"
#include "cli/shell/member.h"
#include "cli/shell/shell.h"
#include "cli/shell/typed_address.h"
#include "client/files/local_file.h"
#include "client/home/key_store.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/web_files.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "node/chain/config.h"
#include "node/chain/invite.h"
#include "node/daemon.h"
#include "node/run_node.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

// An organisation's first node has the keys of `org init`; each further one gets its own here.
Result<int> init(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto member, read_member(home.path("member.json")));
  const std::string path = arguments.text("dir") + "/member.json";
  if (exists(path))
    return error(Code::E_FILE, UserMessage("{} already exists; choose another --dir for a new node", path));
  CIRCULA_TRY(auto address, typed_address(shell, arguments, "address"));
  CIRCULA_TRY(auto node, make_node_keys(shell, arguments.text("dir")));
  member.node = std::move(node);
  member.address = std::move(address);
  CIRCULA_TRY(write_text(path, write_member(member)));
  shell.answer("member", {{"member", path}, {"address", member.address}},
               tr("{}\n  Send this file to a node operator, who runs: {}\n", path,
                  shell.terminal().command({"node", "invite", "member.json"})));
  return 0;
}

// The keys of a node are its own for ever: with those of another one it would be taken for that.
Result<void> check_new_keys(Names& names, const ledger::proto::Configuration& members,
                            const ledger::proto::Member& node) {
  for (const std::string* key : ledger::keys_of(node)) {
    const bool in_use = std::ranges::any_of(members.members(), [&](const ledger::proto::Member& member) {
      const auto keys = ledger::keys_of(member);
      return std::ranges::any_of(keys, [&](const std::string* other) { return *other == *key; });
    });
    const bool used =
        in_use || names.fields("unique/node_key/" + crypto::to_hex(crypto::sha256(*key).view()));
    if (used)
      return error(Code::E_KEY_REUSED,
                   "these keys belong to a current or former node; create new ones with `circula node init`");
  }
  return {};
}

// The first id above all that are or were in use. Hosts that invite at the same time take different ones:
// each only every n-th, when there are n members.
Result<std::uint32_t> free_node_id(Names& names, const ledger::proto::Configuration& members,
                                   const node::NodeConfig& host, const std::string& invites) {
  std::uint32_t id = 0, place = 0;
  for (const ledger::proto::Member& member : members.members()) {
    id = std::max(id, member.node_id());
    if (member.node_id() < host.node_id) ++place;
  }
  const auto hosts = static_cast<std::uint32_t>(std::max(members.members_size(), 1));
  for (id += 1 + place; id <= UINT16_MAX; id += hosts) {
    if (exists(invites + "/" + std::to_string(id) + ".json")) continue;
    auto used = names.fields("unique/node_id/" + crypto::to_hex(crypto::sha256(std::to_string(id)).view()));
    if (used) continue;
    if (used.error().code != Code::E_NOT_FOUND) return used.error();
    return id;
  }
  return error(Code::E_LIMIT, "all node ids up to 65,535 have been used");
}

// Where the node that invites can be reached by others.
std::string own_address(const node::NodeConfig& config, const ledger::Genesis& genesis) {
  if (config.listen_peers.port != 0 && config.listen_peers.host != "0.0.0.0" &&
      config.listen_peers.host != "::")
    return config.listen_peers.text();
  for (const auto& hint : genesis.message().addresses()) {
    if (hint.node_id() == config.node_id) return hint.address();
  }
  // One that came by an invite itself.
  const auto text = read_text(config.invite.string());
  const auto invite = text ? node::read_invite(*text) : Result<node::InviteFile>(text.error());
  return invite && invite->invite.guest().node_id() == config.node_id ? invite->invite.address() : "";
}

// Whom the node has invited, also those whose invite has ended: nobody else knows where they are.
std::vector<node::proto::Invite> earlier_invites(const std::string& directory) {
  std::vector<std::string> names;
  ledger::system_disk().list(directory, names);  // without the directory there are none
  std::vector<node::proto::Invite> invites;
  for (const std::string& name : names) {
    const auto text = read_text(directory + "/" + name);
    auto read = text ? node::read_invite(*text) : Result<node::InviteFile>(text.error());
    if (read) invites.push_back(std::move(read->invite));
  }
  std::ranges::sort(invites, {}, &node::proto::Invite::expires_at_ms);
  return invites;
}

void add_neighbours(const ledger::proto::Configuration& members, const node::NodeConfig& config,
                    const ledger::Genesis& genesis, const std::string& own, const std::string& invites,
                    node::proto::Invite& invite) {
  std::map<std::uint32_t, std::string> addresses;
  for (const auto& hint : genesis.message().addresses()) addresses[hint.node_id()] = hint.address();
  const std::vector<node::proto::Invite> earlier = earlier_invites(invites);
  for (const node::proto::Invite& one : earlier) addresses[one.guest().node_id()] = one.address();
  for (const node::PeerConfig& peer : config.peers) addresses[peer.id] = peer.address.text();
  addresses[config.node_id] = own;
  std::map<std::uint32_t, ledger::proto::Member> others;
  // Who has been invited again, under another id, stands there once.
  std::set<std::string> keys{invite.guest().transport_key()};
  for (const ledger::proto::Member& member : members.members()) keys.insert(member.transport_key());
  for (auto one = earlier.rbegin(); one != earlier.rend(); ++one) {
    if (keys.insert(one->guest().transport_key()).second) others[one->guest().node_id()] = one->guest();
  }
  for (const ledger::proto::Member& member : members.members()) others[member.node_id()] = member;
  others.erase(invite.guest().node_id());
  for (const auto& [id, member] : others) {
    if (addresses[id].empty()) continue;
    node::proto::Neighbour& neighbour = *invite.add_neighbours();
    neighbour.set_node_id(id);
    neighbour.set_transport_key(member.transport_key());
    neighbour.set_address(addresses[id]);
  }
}

// A service cannot read root's files, so root writes as the owner of the data directory. A later chown would follow
// links that the service controls.
Result<void> hand_to_node(Shell& shell, const node::NodeConfig& config, const std::string& path,
                          const std::string& text) {
  struct stat data = {};
  if (::stat(config.data_dir.c_str(), &data) != 0)
    shell.terminal().complain(
        tr("{} No node has run in {}. If your node is a service, repeat with --config and its node.toml\n",
           shell.terminal().attention(), config.data_dir.string()));
  if (::geteuid() != 0 || data.st_uid == 0) return write_text(path, text);
  const Error refused = error(
      Code::E_FILE,
      UserMessage("cannot write as the owner of {}; run the command as that user", config.data_dir.string()));
  if (::seteuid(data.st_uid) != 0) return refused;
  const Result<void> written = write_text(path, text);
  return ::seteuid(0) == 0 ? written : Result<void>(refused);
}

Result<int> invite(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto config, node::read_config(arguments.text("config", home.path("node/node.toml"))));
  CIRCULA_TRY(auto member, read_member(arguments.text("MEMBER")));
  if (member.address.empty())
    return error(
        Code::E_USAGE,
        UserMessage("{} has no node address; create the file with `circula node init --address HOST:PORT`",
                    arguments.text("MEMBER")));
  CIRCULA_TRY(auto genesis_text, read_text(config.genesis.string()));
  CIRCULA_TRY(auto genesis_file, ledger::read_genesis_file(genesis_text));
  CIRCULA_TRY(auto genesis, ledger::Genesis::decode(genesis_file.genesis));
  CIRCULA_TRY(auto key, open_key_file(shell, (config.keys_dir / "node.pem").string()));
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home);
  CIRCULA_TRY(auto members, members_now(names));
  CIRCULA_TRY(check_new_keys(names, members, member.node));
  const std::string invites = node::invites_directory(config.data_dir).string();
  CIRCULA_TRY(auto given, typed_address(shell, arguments, "address"));
  const std::string own = given.empty() ? own_address(config, genesis) : given;
  if (own.empty())
    return error(Code::E_USAGE,
                 "the inviting node's public address is unknown; specify it with --address HOST:PORT");
  CIRCULA_TRY(auto id, free_node_id(names, members, config, invites));

  node::InviteFile file{std::move(genesis_file), {}, {}};
  ledger::proto::Member& guest = *file.invite.mutable_guest();
  guest = member.node;
  guest.set_node_id(id);
  guest.set_role(ledger::proto::MEMBER_ROLE_LEARNER);
  guest.set_oid(member.organisation.oid());
  file.invite.set_address(member.address);
  file.invite.set_expires_at_ms(node::wall_ms() + node::kInviteLifetimeMs);
  file.invite.set_host(config.node_id);
  file.invite.set_host_key(std::string(key.public_key().text()));
  add_neighbours(members, config, genesis, own, invites, file.invite);
  file.signature = node::sign_invite(key, genesis.chain_id(), file.invite);

  const std::string number = std::to_string(id);
  const std::string path = arguments.text("output", "node-" + number + ".invite.json");
  const std::string text = node::write_invite(file);
  CIRCULA_TRY(hand_to_node(shell, config, invites + "/" + number + ".json", text));
  CIRCULA_TRY(write_text(path, text));
  shell.answer(
      "invite", {{"invite", path}, {"node_id", id}, {"expires_at_ms", file.invite.expires_at_ms()}},
      tr("{}: node {} of {} may follow the chain for 24 hours, or until it is a member\n  On the new node: "
         "{}\n  To propose its membership: {}\n",
         path, number, quoted_text(member.organisation.profile().name()),
         shell.terminal().command({"node", "join", path}), shell.next_command({"voter", "add", path})));
  return 0;
}

// By a genesis that this organisation has founded, or by an invite.
Result<NewNode> read_new_node(const Home& home, const std::string& path, const std::string& directory) {
  CIRCULA_TRY(auto text, read_text(path));
  const auto named = [&](const Error& problem) {
    return error(problem.code, UserMessage("{}: {}", path, problem.detail), problem.field);
  };
  if (auto founded = ledger::read_genesis_file(text); founded) {
    auto genesis = ledger::Genesis::decode(founded->genesis);
    if (!genesis) return named(genesis.error());
    if (auto good = genesis->check_signatures(founded->signatures); !good) return named(good.error());
    CIRCULA_TRY(auto node, founding_node(home, directory, *founded));
    if (node) return std::move(*node);
    return error(Code::E_KEY_FILE,
                 UserMessage("no node in {} uses the keys in {}; check the genesis file, or use --home to "
                             "select the home that `circula org init` created\nIf your organisation runs no "
                             "node, connect to another member's with `circula context set --node URL`",
                             path, home.directory));
  }
  auto file = node::read_invite(text);
  if (!file && text.find("circula-invite-") == std::string::npos)
    return error(
        Code::E_FORMAT,
        UserMessage(
            "{} is neither an invite from `circula node invite` nor a genesis from `circula genesis finish`",
            path));
  if (!file) return named(file.error());
  google::protobuf::RepeatedPtrField<ledger::proto::Member> guest;
  *guest.Add() = file->invite.guest();
  CIRCULA_TRY(auto own, own_member(home, directory, guest));
  if (!own)
    return error(Code::E_KEY_FILE, UserMessage("neither {}/keys nor {} contains the invited keys; use --dir "
                                               "to select the directory that `circula node init` created",
                                               directory, home.directory));
  return NewNode{
      std::move(file->genesis),       std::move(text),
      file->invite.address(),         {file->invite.neighbours().begin(), file->invite.neighbours().end()},
      file->invite.guest().node_id(), own->keys};
}

Result<int> join(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto directory, node_directory(home, arguments.text("dir")));
  auto node = read_new_node(home, arguments.text("INVITE"), directory);
  if (!node) return node.error();
  CIRCULA_TRY(auto ready, set_up_node(home, *node, {directory, arguments.text("listen")}));
  if (arguments.has("no-run")) {
    CIRCULA_TRY(auto genesis, ledger::Genesis::decode(node->genesis.genesis));
    shell.answer("joined",
                 {{"config", ready.config},
                  {"node_id", node->node_id},
                  {"fingerprint", genesis.fingerprint()},
                  {"url", ready.url}},
                 ready.text + tr("  Start the node: {}\n",
                                 shell.terminal().command({"node", "run", "--config", ready.config})));
    return 0;
  }
  shell.terminal().note(ready.text);
  return node::run_node(ready.config, CIRCULA_VERSION, pages(), document_file("words.json"));
}

constexpr Option kInitOptions[] = {
    {"--dir", "DIR", "Create the node in DIR", Take::kValue, true},
    {"--address", "HOST:PORT", "Address at which peers will reach the node", Take::kValue, true},
};
constexpr Option kInviteOptions[] = {
    {"MEMBER", "", "The new node's member.json, from `org init` or `node init`", Take::kValue, true},
    {"--config", "FILE",
     "Configuration of the inviting node, which must be running (default: node/node.toml in the home)"},
    {"--address", "HOST:PORT",
     "Public address of the inviting node, if it differs from the listening address"},
    {"-o,--output", "FILE", "Write the invite to FILE (default: node-N.invite.json)"},
};
constexpr Option kJoinOptions[] = {
    {"INVITE", "", "Invite file, or the genesis for a founder's node", Take::kValue, true},
    {"--dir", "DIR", "Node directory (default: node/ in the home)"},
    {"--listen", "HOST:PORT", "Listen for peers on this IP address and port (default: from the invite)"},
    {"--no-run", "", "Write the node's files without starting it", Take::kFlag},
};

const Command kInviteCommands[] = {
    {"node init", "Create the keys for an additional node", kInitOptions, &init,
     "--dir second-node --address node2.example.org:7400"},
    {"node invite", "Invite a new node to follow the chain as a guest", kInviteOptions, &invite,
     "member.json"},
    {"node join", "Set up and run a node from an invite or a genesis", kJoinOptions, &join,
     "node-6.invite.json --dir second-node",
     "Writes the node's configuration and connects the home to this node and chain. To start the node again "
     "later, use `circula node run`."},
};

}  // namespace

std::span<const Command> invite_commands() { return kInviteCommands; }

}  // namespace circula::cli
