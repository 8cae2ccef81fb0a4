// Reloads a running node's files: its HTTPS certificate, its logs, the withheld texts and some settings. If a file is
// invalid, the previous value stays in force and the log gives the reason.
//
// Thread rule: one thread.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/api/access_log.h"
#include "node/chain/config.h"
#include "node/chain/withheld_list.h"
#include "node/http/http_server.h"
#include "node/runtime/log_file.h"

namespace circula::node {

// The files that http.certificate and http.private_key name; nothing when there is to be no HTTPS.
[[nodiscard]] ledger::Result<std::optional<HttpTls>> read_certificate(const NodeConfig& config);

class Reload {
 public:
  // Who uses it; each is called only with something new.
  struct Users {
    std::function<ledger::Result<void>(const HttpTls&)> certificate;
    std::function<void(std::vector<PeerConfig>)> peers;
    std::function<void(std::set<std::uint16_t>)> ignored_voters;
    std::function<void(BudgetConfig)> budget = {};
  };
  Reload(std::filesystem::path config_file, NodeConfig config);

  // Reads the withheld texts and opens the access log. A node must not serve without them.
  [[nodiscard]] ledger::Result<void> open();

  // As far as it is in force.
  [[nodiscard]] const NodeConfig& config() const { return config_; }
  [[nodiscard]] std::shared_ptr<const WithheldList> withheld() const { return withheld_; }
  [[nodiscard]] std::shared_ptr<api::AccessLog> access_log() const { return access_log_; }  // null: none

  // As the operator wishes: everything, and the event `reloaded`.
  void everything(const Users& users);
  // From time to time: whoever renews certificates may forget to say so.
  void certificate(const Users& users);
  // Likewise.
  void withheld_texts();

 private:
  // Whether there was a new one, and it is good.
  [[nodiscard]] bool renew_certificate(const Users& users);
  // True when something else than what a running node takes over has changed.
  [[nodiscard]] bool take_over(const NodeConfig& wanted, const Users& users, std::string& changed);

  const std::filesystem::path config_file_;
  NodeConfig config_;
  const LogFile log_file_;
  const std::shared_ptr<WithheldList> withheld_ = std::make_shared<WithheldList>();
  std::shared_ptr<api::AccessLog> access_log_;
  std::optional<HttpTls> in_force_;
  UserMessage fault_;  // of the files that are there now, as it was logged; empty: none
};

}  // namespace circula::node
