#include "cli/deploy/ledger_steps.h"

#include <boost/json.hpp>

#include "cli/consortium/member_plan.h"
#include "cli/deploy/provision.h"
#include "cli/deploy/staff.h"
#include "client/home/key_store.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/format/membership.h"

namespace circula::cli::deploy {
namespace {

Result<bool> has_subject(Names& names, const std::string& subject) {
  const auto fields = names.fields(subject);
  if (!fields && fields.error().code != Code::E_NOT_FOUND) return fields.error();
  return fields.has_value();
}

class StepFinder {
 public:
  StepFinder(const Deployment& deployment, Names& names, ledger::proto::Configuration members)
      : deployment_(deployment),
        inventory_(deployment.inventory),
        names_(names),
        members_(std::move(members)) {}

  Result<std::vector<LedgerStep>> find() && {
    CIRCULA_TRY(steps_, staff_steps(names_.client(), deployment_));
    CIRCULA_TRY(const auto keys, list_keys(deployment_.home));
    for (const StoredKey& key : keys) {
      if (!inventory_.services.contains(key.name) || deployment_.description.host_of(key.name) == nullptr)
        continue;
      CIRCULA_TRY(const bool is_registered, has_subject(names_, "key/" + crypto::to_hex(key.key.view())));
      if (!is_registered)
        steps_.push_back({UserMessage("The key of the {} is not registered", key.name),
                          {"submit", "key", "add", key.name}});
    }
    for (const Institution& other : deployment_.description.institutions) {
      CIRCULA_TRY(const bool is_member, has_subject(names_, "org/" + other.member.organisation.oid()));
      if (!is_member)
        steps_.push_back({UserMessage("{} is not admitted", other.key()),
                          {"decide", "admit", other.member_file, "-o", "admit-" + other.name + ".json"}});
    }
    const std::vector<Node> current = inventory_.current_nodes(deployment_.description);
    for (const Node& node : current) {
      CIRCULA_TRY(look_at(node));
    }
    for (const Node& node : inventory_.nodes) {
      if (node.place.starts_with("hosts.") && member_like(node) != nullptr &&
          std::ranges::count(current, node.place, &Node::place) == 0)
        steps_.push_back({UserMessage("Node {} of {} is no longer described, but is still a member",
                                      node.id(), node.place),
                          change("remove", node.id(), {std::to_string(node.id())})});
    }
    return std::move(steps_);
  }

 private:
  // An institution may have had its node added under another invite's id.
  [[nodiscard]] const ledger::proto::Member* member_like(const Node& node) const {
    const auto found = std::ranges::find(members_.members(), node.member.transport_key(),
                                         &ledger::proto::Member::transport_key);
    return found == members_.members().end() ? nullptr : &*found;
  }

  // `circula voter` writes a draft for several officers. An exchange that decides alone needs none.
  [[nodiscard]] std::vector<std::string> change(const char* verb, std::uint32_t node_id,
                                                const std::vector<std::string>& rest,
                                                bool is_own = true) const {
    const bool is_alone =
        is_own && std::ranges::all_of(members_.members(), [&](const auto& member) {
          return !ledger::votes(member) || member.oid() == deployment_.description.exchange.oid();
        });
    auto words =
        is_alone ? std::vector<std::string>{"submit", "node", verb} : std::vector<std::string>{"voter", verb};
    words.insert(words.end(), rest.begin(), rest.end());
    if (!is_alone) words.insert(words.end(), {"-o", fmt::format("{}-node-{}.json", verb, node_id)});
    return words;
  }

  Result<void> look_at(const Node& node) {
    const bool is_own = node.place.starts_with("hosts."), is_voter = ledger::votes(node.member);
    if (const ledger::proto::Member* member = member_like(node)) {
      if (is_voter && !ledger::votes(*member))
        steps_.push_back({UserMessage("Node {} of {} is not a voter", member->node_id(), node.place),
                          change("promote", member->node_id(), {std::to_string(member->node_id())}, is_own)});
      return {};
    }
    CIRCULA_TRY(const bool was_used,
                has_subject(names_, "unique/node_id/" +
                                        crypto::to_hex(crypto::sha256(std::to_string(node.id())).view())));
    if (was_used || inventory_.is_founding(node)) {
      steps_.push_back(
          {UserMessage("Node {} of {} has left the chain, and needs new keys", node.id(), node.place),
           is_own ? std::vector<std::string>{"deploy", "replace", deployment_.description.path,
                                             node.place.substr(node.place.find('.') + 1)}
                  : std::vector<std::string>{"node", "init", "--help"}});
      return {};
    }
    const std::string invite = inventory_.path_of(node, "invite.json");
    const auto former = std::ranges::find_if(inventory_.nodes, [&](const Node& one) {
      return one.place == node.place && member_like(one) != nullptr;
    });
    auto command =
        change("add", node.id(), is_voter ? std::vector<std::string>{invite, "--vote"} : std::vector{invite},
               is_own);
    if (former != inventory_.nodes.end())
      command =
          change("replace", node.id(), {std::to_string(member_like(*former)->node_id()), invite}, is_own);
    steps_.push_back(
        {UserMessage("Node {} of {} is not a member", node.id(), node.place), std::move(command)});
    return {};
  }

  const Deployment& deployment_;
  const Inventory& inventory_;
  Names& names_;
  const ledger::proto::Configuration members_;
  std::vector<LedgerStep> steps_;
};

}  // namespace

bool differs_from_genesis(const Deployment& deployment) {
  const auto& [description, inventory, home] = deployment;
  const ledger::proto::Genesis& genesis = inventory.genesis->message();
  std::size_t system_keys = 0;
  std::set<std::string> oids;
  for (const auto& organisation : genesis.organisations()) {
    oids.insert(organisation.oid());
    if (organisation.oid() == description.exchange.oid())
      system_keys = static_cast<std::size_t>(std::ranges::count(
          organisation.keys(), ledger::proto::KEY_USAGE_SYSTEM, &ledger::proto::GenesisKey::usage));
  }
  return !inventory.staff.empty() || system_keys != inventory.services.size() ||
         !inventory.is_founding(inventory.nodes.back()) ||
         inventory.current_nodes(description).size() != inventory.nodes.size() ||
         std::ranges::any_of(description.institutions, [&](const Institution& other) {
           return !oids.contains(other.member.organisation.oid());
         });
}

Result<NodeClient> current_node(Shell& shell, const Deployment& deployment) {
  CIRCULA_TRY(auto client, NodeClient::make_for(shell, home_settings(deployment).url));
  CIRCULA_TRY(client.choose_current_node());
  return client;
}

Result<std::vector<LedgerStep>> ledger_steps(Shell& shell, const Deployment& deployment) {
  CIRCULA_TRY(auto client, current_node(shell, deployment));
  Names names(client, deployment.home);
  CIRCULA_TRY(auto members, members_now(names));
  // A decided change counts as made, although it can wait for a node.
  const auto next = names.fields("config/voters/next");
  if (next && next->contains("configuration")) {
    members.Clear();
    CIRCULA_TRY(ledger::message_from_json(next->at("configuration"), members));
  }
  return StepFinder(deployment, names, std::move(members)).find();
}

}  // namespace circula::cli::deploy
