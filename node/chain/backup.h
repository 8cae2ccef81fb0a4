// Backups of the final chain. A backup is a directory with two files that end at the same final checkpoint:
//
//   chain.export   genesis and all blocks (ledger/proof/chain_file.h)
//   voters.json    the proof of the voters that signed the checkpoint (node/chain/voters_file.h)
//
// It contains no keys, votes or other state of its source node, so any node can be restored from it.
//
// Invariants
//  1. neither function replaces an existing file;
//  2. a restored node never votes or cosigns, unless a recovery makes it the only voter. This includes learners,
//     which may have been promoted after the backup.
// Crash: an interrupted backup lacks a file and is refused. An interrupted restore leaves no chain/.
// Threads: no shared state.
#pragma once

#include <filesystem>
#include <functional>
#include <span>
#include <string>

#include "ledger/format/genesis_file.h"
#include "node/chain/recovery.h"

namespace circula::node {

struct BackupContents {
  std::uint64_t height = 0;  // of the last block
  std::uint64_t time_ms = 0;
  ledger::proto::Configuration members;
  ledger::AcceptedRecoveries recoveries;
};

struct BackupSource {
  ledger::GenesisFile genesis;
  std::string voters_file;
  std::uint64_t height = 0;  // of the checkpoint in `voters_file`
  std::function<ledger::Result<std::string>(std::uint64_t height)> stored_block;
};

// The log size at which a backup with this voters file ends; 0 if the file is malformed.
[[nodiscard]] std::uint64_t backup_log_size(std::string_view voters_file);

// Creates `directory`, accessible only to its owner. Validates the blocks without executing them.
[[nodiscard]] ledger::Result<BackupContents> write_backup(const ledger::Genesis& genesis,
                                                          const BackupSource& source,
                                                          const std::filesystem::path& directory);

// Executes the backup, and installs the stores in the node's data directory if the result matches the signed
// checkpoint. `accepted` must be exactly the recoveries in the backup: only an operator can vouch for one.
[[nodiscard]] ledger::Result<BackupContents> restore_backup(const ledger::Genesis& genesis,
                                                            const NodeConfig& config,
                                                            const std::filesystem::path& directory,
                                                            std::span<const proto::RecoveryPlan> accepted);

}  // namespace circula::node
