// What `circula deploy` has created, in the directory `deployment` beside the description:
//
//   genesis.json                  written last at the founding, so the other files exist with it
//   private/inventory.json        the nodes, the services that have keys, and the description's founding terms
//   private/staff.json            the holders of the staff's keys, once there are any
//   private/secret                from which the backups' passwords and the monitoring token derive
//   private/nodes/ID/             a node's keys, if it is the exchange's, and its invite, unless it is in the genesis
//
// The keys of the operator and the services are in the exchange's home. Everything else in the directory derives from these files
// and the description (host_files.h).
// Invariant: a node is never deleted and its id never reused, so an edit of the description can be undone.
#pragma once

#include <boost/json/object.hpp>
#include <set>

#include "cli/deploy/description.h"
#include "cli/shell/shell.h"
#include "ledger/format/genesis.h"
#include "ledger/format/genesis_file.h"

namespace circula::cli::deploy {

struct Node {
  std::string place;  // such as "hosts.a" or "institutions.bank"
  ledger::proto::Member member;
  std::string address;
  std::string recovery = {};  // the directory of restored data from which it continues; see restart.h

  [[nodiscard]] std::uint32_t id() const { return member.node_id(); }
};

struct Inventory {
  std::string directory;
  std::vector<Node> nodes;  // oldest first
  std::set<std::string> services;
  boost::json::object terms;
  // The id and the name of the holder of each key that was ever described, by public key in hex.
  std::map<std::string, std::pair<std::string, std::string>> staff;
  std::string secret;
  ledger::GenesisFile genesis_file;
  std::optional<ledger::Genesis> genesis;  // empty before the founding

  [[nodiscard]] std::string path(std::string_view name) const { return directory + "/" + std::string(name); }
  [[nodiscard]] std::string path_of(const Node& node, std::string_view name = "") const;
  [[nodiscard]] bool is_founding(const Node& node) const;
  // The newest node of a place.
  [[nodiscard]] const Node* node_of(const std::string& place) const;
  // Those that the description lists, with its roles and addresses.
  [[nodiscard]] std::vector<Node> current_nodes(const Description& description) const;
  // In hex.
  [[nodiscard]] std::string derived_secret(const std::string& purpose) const;
};

// Everything that the commands work on.
struct Deployment {
  Description description;
  Inventory inventory;
  Home home;
};

// Reads only. Refuses a description that contradicts the chain's founding, or a home of another chain.
[[nodiscard]] Result<Deployment> open_deployment(Shell& shell, const std::string& description_path);
[[nodiscard]] Result<void> save_inventory(const Inventory& inventory);
// The description's values that only the ledger can change after the founding.
[[nodiscard]] boost::json::object founding_terms(const Description& description);

}  // namespace circula::cli::deploy
