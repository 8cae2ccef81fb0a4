#include "cli/deploy/restart.h"

#include "cli/summaries/recovery_view.h"
#include "client/files/local_file.h"
#include "client/home/key_store.h"
#include "client/proofs/policy_file.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/recovery.h"
#include "node/chain/backup.h"
#include "node/chain/recovery.h"
#include "node/runtime/clock.h"

namespace circula::cli::deploy {
namespace {

Result<std::vector<node::proto::RecoveryPlan>> accepted_recoveries(const Home& home) {
  std::vector<node::proto::RecoveryPlan> plans;
  for (const std::string& path : kept_recoveries(home.path("policy.txt"))) {
    CIRCULA_TRY(const auto text, read_text(path));
    CIRCULA_TRY(auto plan, node::read_recovery(text));
    plans.push_back(std::move(plan));
  }
  return plans;
}

Result<node::proto::RecoveryPlan> apply_recovery(Shell& shell, const Deployment& deployment,
                                                 const Node& survivor, const node::NodeConfig& config,
                                                 const std::string& backup) {
  const auto& [description, inventory, home] = deployment;
  const std::string usages[] = {"officer"};
  CIRCULA_TRY(const auto officers, keys_for(home, usages));
  if (std::ssize(officers) < ledger::kRecoveryOfficers)
    return error(Code::E_KEY_FILE,
                 UserMessage("a recovery requires two officer keys, but {} has one; bring another "
                             "with `circula key move`",
                             home.directory));
  CIRCULA_TRY(const auto accepted, accepted_recoveries(home));
  CIRCULA_TRY(const auto restored, node::restore_backup(*inventory.genesis, config, backup, accepted));
  if (!ledger::may_recover_alone(restored.members))
    return error(Code::E_POLICY,
                 "other organisations run nodes of this chain, and one of them must approve its "
                 "recovery; see \"Loss of all voters\" in docs/operations/runbook.md");
  std::set<std::uint32_t> lost;
  for (const ledger::proto::Member& member : restored.members.members()) lost.insert(member.node_id());
  lost.erase(survivor.id());
  const node::Recovery recovery(*inventory.genesis, config);
  CIRCULA_TRY(auto plan, recovery.plan(lost));
  CIRCULA_TRY(const bool is_agreed,
              shell.terminal().confirm(recovery_text(shell, plan), tr("Restart the chain?")));
  if (!is_agreed) return declined("nothing was changed");
  for (const StoredKey& stored : std::span(officers).first(ledger::kRecoveryOfficers)) {
    CIRCULA_TRY(const auto officer, open_key(shell, stored.path));
    CIRCULA_TRY(node::sign_recovery(officer, plan));
  }
  CIRCULA_TRY(const auto key, open_key_file(shell, inventory.path_of(survivor, "keys/node.pem")));
  CIRCULA_TRY(recovery.apply(plan, key, node::wall_ms()));
  return plan;
}

}  // namespace

Result<void> restart_from_backup(Shell& shell, Deployment& deployment, const Host& survivor,
                                 const std::string& backup) {
  Inventory& inventory = deployment.inventory;
  Node& node = *std::ranges::find(inventory.nodes, inventory.node_of(survivor.key())->id(), &Node::id);
  node::NodeConfig config;
  config.node_id = node.id();
  config.data_dir = inventory.path("private/restoring");
  std::error_code failed;
  std::filesystem::remove_all(config.data_dir, failed);
  CIRCULA_TRY(const auto plan, apply_recovery(shell, deployment, node, config, backup));
  CIRCULA_TRY(const auto applied, node::applied_recovery(*inventory.genesis, plan));
  node.recovery = "recovered-" + crypto::to_hex(applied.block_hash.view()).substr(0, 8);
  const std::string data = inventory.path(fmt::format("hosts/{}/{}", survivor.name, node.recovery));
  CIRCULA_TRY(check_writable(data));
  std::filesystem::rename(config.data_dir, data, failed);
  if (failed) return error(Code::E_FILE, UserMessage("cannot write {}: {}", data, failed.message()));
  CIRCULA_TRY(save_inventory(inventory));
  const std::string file[] = {inventory.path(fmt::format("recovery-{}.json", plan.height()))};
  CIRCULA_TRY(write_text(file[0], node::write_recovery(plan)));
  shell.terminal().note(
      tr("Send {} to everybody who verifies proofs: they must accept the recovery.", file[0]));
  return keep_recoveries(deployment.home.path("policy.txt"), file);
}

}  // namespace circula::cli::deploy
