// backup, restore: copy the final chain from a running node, and rebuild a node from it (node/chain/backup.h).
#include <boost/json.hpp>
#include <chrono>
#include <thread>

#include "cli/audit/node_chain.h"
#include "cli/consortium/operator_client.h"
#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "client/files/local_file.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/proof/chain_file.h"
#include "ledger/values/calendar.h"
#include "node/chain/backup.h"
#include "node/chain/node_files.h"
#include "node/finality/member_proof.h"

namespace circula::cli {
namespace {

// The node caches /v1/voters for a few seconds. Waits until it covers `log_size`.
Result<std::string> current_voters_file(NodeClient& client, std::uint64_t log_size) {
  constexpr int kAttemptsMax = 120;
  constexpr std::chrono::milliseconds kPause{250};
  for (int attempt = 0; attempt < kAttemptsMax; ++attempt) {
    auto voters = client.get_text("/v1/voters");
    if (!voters || node::backup_log_size(*voters) >= log_size) return voters;
    std::this_thread::sleep_for(kPause);
  }
  return error(Code::E_UNAVAILABLE, "the node did not prove the voters of its latest checkpoint");
}

Result<node::BackupSource> backup_source(NodeClient& client, const ledger::Genesis& genesis) {
  CIRCULA_TRY(auto file, node_genesis(client));
  if (file.genesis != genesis.bytes())
    return error(Code::E_CHAIN, "the node at listen.operator belongs to another chain");
  CIRCULA_TRY(const auto note, client.get_text("/checkpoint"));
  CIRCULA_TRY(auto voters, current_voters_file(client, node::size_of_note(note)));
  CIRCULA_TRY(const auto height, height_at_log_size(client, node::backup_log_size(voters)));
  const auto fetch = [&client](std::uint64_t at) {
    return client.get_text("/v1/chain/" + std::to_string(at));
  };
  return node::BackupSource{std::move(file), std::move(voters), height, fetch};
}

// Takes the blocks that an earlier backup has from there. They are validated like the node's.
node::BackupSource reusing(node::BackupSource source, const std::string& earlier) {
  auto opened = ledger::ChainFileReader::open(earlier + "/chain.export");
  if (!opened) return source;
  source.stored_block = [reader = std::shared_ptr(std::move(*opened)), fetch = source.stored_block,
                         last = source.height](std::uint64_t at) mutable -> Result<std::string> {
    // The node's last block confirms the others by its parent's hash.
    if (reader && at < last) {
      if (const auto block = reader->next(); block && *block) return std::string(crypto::as_text(**block));
    }
    reader.reset();
    return fetch(at);
  };
  return source;
}

void report_backup(Shell& shell, std::string_view schema, const std::string& directory,
                   const node::BackupContents& contents, const std::string& advice) {
  const std::string time = ledger::format_time_ms(contents.time_ms);
  shell.answer(schema, {{"directory", directory}, {"blocks", contents.height}, {"time", time}},
               tr("{}: final chain up to block {} ({})\n", directory, contents.height, time) + advice);
  if (ledger::has_one_operator(contents.members) && !ledger::may_recover_alone(contents.members))
    shell.terminal().note(
        tr("Only one organisation runs nodes, and before rules 5 a recovery requires two. If all voters are "
           "lost,\nthis backup can be read and audited, but the chain cannot resume from it."));
}

Result<int> run_backup(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto config, node::read_config(arguments.text("config")));
  CIRCULA_TRY(const auto genesis, node::load_genesis(config.genesis));
  if (arguments.has("url"))
    return error(Code::E_USAGE, "backup connects to the listen.operator address in --config; omit --url");
  CIRCULA_TRY(auto client, operator_client(shell, config));
  CIRCULA_TRY(const auto source, backup_source(client, genesis));
  const std::string directory = arguments.text("DIR");
  auto written = node::write_backup(
      genesis, arguments.has("reuse") ? reusing(source, arguments.text("reuse")) : source, directory);
  // The earlier backup is damaged, or from before a restart.
  if (!written && arguments.has("reuse") && written.error().code == Code::E_PROOF)
    written = node::write_backup(genesis, source, directory);
  CIRCULA_TRY(const auto contents, std::move(written));
  std::string advice = tr("Back up separately: the node's keys, its configuration and the genesis file.\n");
  for (const auto& [height, recovery] : contents.recoveries)
    advice += tr("Restoring also requires the recovery file of block {}.\n", height);
  report_backup(shell, "backup", directory, contents, advice);
  return 0;
}

Result<int> run_restore(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto config, node::read_config(arguments.text("config")));
  CIRCULA_TRY(const auto genesis, node::load_genesis(config.genesis));
  std::vector<node::proto::RecoveryPlan> accepted;
  for (const std::string& path : arguments.list("recovery")) {
    CIRCULA_TRY(const auto text, read_text(path));
    auto plan = node::read_recovery(text);
    if (!plan) return error(plan.error().code, UserMessage("{}: {}", path, plan.error().detail));
    accepted.push_back(std::move(*plan));
  }
  CIRCULA_TRY(const auto contents, node::restore_backup(genesis, config, arguments.text("DIR"), accepted));
  std::string advice =
      tr("Verified and restored. Node {} can follow the chain and serve reads, but cannot vote.\n",
         config.node_id);
  if (ledger::is_voter(contents.members, config.node_id))
    advice +=
        tr("If a majority of the voters is intact, replace this voter: `circula voter replace`.\nOtherwise "
           "continue with `circula recover plan` (docs/operations/runbook.md).\n");
  report_backup(shell, "restore", arguments.text("DIR"), contents, advice);
  return 0;
}

constexpr Option kBackupOptions[] = {
    {"DIR", "", "Directory to create", Take::kValue, true},
    {"--config", "FILE", "Configuration of a node running on this machine", Take::kValue, true},
    {"--reuse", "DIR", "Fetch only the blocks that this earlier backup lacks"},
};
constexpr Option kRestoreOptions[] = {
    {"DIR", "", "Backup taken from any node of the chain", Take::kValue, true},
    {"--config", "FILE", "Configuration of the node to restore", Take::kValue, true},
    {"--recovery", "FILE", "File of each recovery that the backup contains", Take::kList},
};

const Command kBackupCommands[] = {
    {"backup", "Back up the chain from a running node", kBackupOptions, &run_backup,
     "monday --config D/5/node.toml",
     "The backup contains every record that was final on the node when the command started, including prices "
     "and balances. It is not encrypted and contains no keys."},
    {"restore", "Verify a backup and rebuild a node's data from it", kRestoreOptions, &run_restore,
     "monday --config D/1/node.toml",
     "Existing data is never overwritten. A restored node cannot vote unless a recovery makes it the only "
     "voter. See docs/operations/runbook.md."},
};

}  // namespace

std::span<const Command> backup_commands() { return kBackupCommands; }

}  // namespace circula::cli
