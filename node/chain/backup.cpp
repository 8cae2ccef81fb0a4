#include "node/chain/backup.h"

#include <sys/stat.h>

#include <algorithm>
#include <cerrno>

#include "ledger/format/canonical.h"
#include "ledger/proof/chain_file.h"
#include "ledger/proof/proof_json.h"
#include "node/chain/message_file.h"
#include "node/chain/node_storage.h"
#include "node/chain/voters.pb.h"
#include "node/finality/member_proof.h"
#include "node/replica/block_log.h"

namespace circula::node {
namespace {

namespace fs = std::filesystem;
using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr const char* kBackupChainFile = "chain.export";
constexpr const char* kBackupVotersFile = "voters.json";
constexpr std::size_t kRestoreBatchBytes = 1024 * 1024;  // of blocks in one synced write

ledger::Error invalid_backup(const UserMessage& fault) {
  return error(Code::E_PROOF, UserMessage("invalid backup: {}", fault));
}

// The contents of voters.json, verified on the assumption that its recoveries are legitimate.
struct BackupProof {
  std::string note;
  crypto::Checkpoint checkpoint;
  std::vector<FinalCheckpoint> handovers;
  ledger::AcceptedRecoveries recoveries;
};

Result<BackupProof> verify_backup_proof(const ledger::Genesis& genesis, std::string_view voters_file) {
  proto::ProvenVoters proven;
  if (!read_message_file(voters_file, "voters", proven))
    return invalid_backup(UserMessage("{} is malformed", kBackupVotersFile));
  ledger::AcceptedRecoveries recoveries;
  for (const proto::ConfiguredBlock& block : proven.configured()) {
    const auto frame = ledger::decode_frame(block.frame(), genesis.chain_id());
    if (!frame || frame->header.kind != ledger::BlockKind::kRecovery) continue;
    if (auto members = ledger::parse_canonical<MemberLog::Configuration>(frame->configuration))
      recoveries[frame->header.height] = {frame->hash, std::move(*members)};
  }
  MemberProof members(genesis, recoveries);
  if (auto added = members.add(proven.configured()); !added) return invalid_backup(added.error().detail);
  auto checkpoint = members.check_final(proven.note());
  if (!checkpoint) return invalid_backup(checkpoint.error().detail);
  return BackupProof{proven.note(), std::move(*checkpoint), members.handovers(), std::move(recoveries)};
}

// Validates consecutive blocks from genesis on, and requires the proof to cover each change of voters in them.
class BackupValidator {
 public:
  BackupValidator(const ledger::Genesis& genesis, const BackupProof& proof)
      : genesis_(genesis),
        proof_(proof),
        members_({{0, genesis.configuration()}}, proof.recoveries),
        tip_{0, 0, genesis.chain_id(), genesis.message().time_ms()} {}

  Result<BlockPtr> next(ByteView stored) {
    const std::uint64_t height = tip_.height + 1;
    const auto fault = [height](const UserMessage& what) {
      return invalid_backup(UserMessage("block {}: {}", height, what));
    };
    auto block = ledger::decode_block(stored, genesis_.chain_id());
    if (!block) return fault(block.error().detail);
    const auto valid =
        ledger::check_block(*block, tip_, genesis_.message().clock(), members_.in_force(height));
    if (!valid) return fault(valid.error().detail);
    const ledger::BlockFrame& frame = block->frame;
    if (!is_signed_by_proposer(frame, members_)) return fault("the proposer's signature is invalid");
    if (!frame.configuration.empty()) {
      members_.put(height, *ledger::parse_canonical<MemberLog::Configuration>(frame.configuration));
      if (!is_proven(frame.header)) return fault("its change of voters is not proven");
    }
    tip_ = link_to(frame);
    return BlockPtr(std::make_shared<ledger::Block>(std::move(*block)));
  }

  [[nodiscard]] const ledger::ParentLink& tip() const { return tip_; }
  [[nodiscard]] BackupContents contents() const {
    return {tip_.height, tip_.time_ms, members_.newest(), proof_.recoveries};
  }

 private:
  [[nodiscard]] bool is_proven(const ledger::BlockHeader& header) const {
    if (header.kind == ledger::BlockKind::kRecovery) return proof_.recoveries.contains(header.height);
    return members_.handover_after(header.height - 1) != header.height ||
           std::ranges::count(proof_.handovers, header.height, &FinalCheckpoint::height) != 0;
  }

  const ledger::Genesis& genesis_;
  const BackupProof& proof_;
  MemberLog members_;
  ledger::ParentLink tip_;
};

Result<void> create_private_directory(const fs::path& path, const UserMessage& remedy) {
  if (::mkdir(path.c_str(), S_IRWXU) == 0) return ledger::sync_directory(ledger::system_disk(), path / "..");
  if (errno == EEXIST)
    return error(Code::E_FILE, UserMessage("{} already exists: {}", path.string(), remedy));
  return error(Code::E_FILE, ledger::disk_error("cannot create {}", path).detail);
}

Result<BackupContents> write_backup_files(const ledger::Genesis& genesis, const BackupSource& source,
                                          const fs::path& directory) {
  const auto proof = verify_backup_proof(genesis, source.voters_file);
  if (!proof) return proof.error();
  auto file = ledger::ChainFileWriter::create(directory / kBackupChainFile, source.genesis, proof->note);
  if (!file) return file.error();
  BackupValidator blocks(genesis, *proof);
  for (std::uint64_t height = 1; height <= source.height; ++height) {
    const auto stored = source.stored_block(height);
    if (!stored) return stored.error();
    if (auto valid = blocks.next(crypto::as_bytes(*stored)); !valid) return valid.error();
    if (auto written = (*file)->block(crypto::as_bytes(*stored)); !written) return written.error();
  }
  if (auto finished = (*file)->finish(); !finished) return finished.error();
  const auto written = ledger::write_file_durably(ledger::system_disk(), directory / kBackupVotersFile,
                                                  crypto::as_bytes(source.voters_file));
  if (!written) return written.error();
  return blocks.contents();
}

// Builds the stores in a staging directory and moves them into place once they are verified.
class BackupRestore {
 public:
  BackupRestore(const ledger::Genesis& genesis, const NodeConfig& config, const BackupProof& proof,
                fs::path staging)
      : genesis_(genesis),
        config_(config),
        proof_(proof),
        staging_(std::move(staging)),
        blocks_(genesis, proof) {}

  Result<BackupContents> run(ledger::ChainSource& source, std::span<const proto::RecoveryPlan> accepted) {
    {
      auto chain = open_chain(genesis_, offline_storage(staging_));
      if (!chain) return chain.error();
      if (auto done = accept_recoveries(*chain->store, accepted); !done) return done.error();
      if (auto done = copy_blocks(*chain->store, source); !done) return done.error();
      if (auto done = write_meta(*chain->store); !done) return done.error();
    }
    BackupContents contents = blocks_.contents();
    if (ledger::find_member(contents.members, config_.node_id) == nullptr)
      return error(
          Code::E_CONFIG,
          UserMessage("node {} is not a member in this backup: use another backup, or `circula node join`",
                      config_.node_id),
          "node_id");
    if (auto done = execute(); !done) return done.error();
    if (auto done = install(); !done) return done.error();
    return contents;
  }

 private:
  Result<void> accept_recoveries(ChainStore& store, std::span<const proto::RecoveryPlan> accepted) const {
    for (const proto::RecoveryPlan& plan : accepted) {
      const auto applied = applied_recovery(genesis_, plan);
      if (!applied) return applied.error();
      const auto found = proof_.recoveries.find(plan.height());
      if (found == proof_.recoveries.end() || found->second.block_hash != applied->block_hash)
        return error(
            Code::E_USAGE,
            UserMessage(
                "the backup does not contain this recovery of block {}: omit its file from --recovery",
                plan.height()));
    }
    for (const auto& [height, recovery] : proof_.recoveries) {
      const auto plan = std::ranges::find(accepted, height, &proto::RecoveryPlan::height);
      if (plan == accepted.end())
        return error(
            Code::E_USAGE,
            UserMessage("the backup contains a recovery at block {}: pass its file with --recovery", height));
      if (auto saved = save_recovery(store, *plan, recovery.block_hash); !saved) return saved;
    }
    return {};
  }

  Result<void> copy_blocks(ChainStore& store, ledger::ChainSource& source) {
    std::vector<BlockWrite> batch(1);
    std::size_t batch_bytes = 0;
    for (;;) {
      const auto stored = source.next();
      if (!stored) return stored.error();
      if (!*stored) return store.write(batch);
      if (batch_bytes >= kRestoreBatchBytes) {
        if (auto written = store.write(batch); !written) return written;
        batch.front().blocks.clear();
        batch_bytes = 0;
      }
      auto block = blocks_.next(**stored);
      if (!block) return block.error();
      batch.front().blocks.push_back(std::move(*block));
      batch_bytes += (*stored)->size();
    }
  }

  Result<void> write_meta(ChainStore& store) const {
    for (const FinalCheckpoint& handover : proof_.handovers) {
      if (auto saved = store.save_handover(handover); !saved) return saved;
    }
    const ledger::ParentLink& tip = blocks_.tip();
    const FinalCheckpoint last{tip.height, proof_.checkpoint.size, proof_.checkpoint.root, proof_.note};
    if (auto saved = store.save_checkpoints(std::nullopt, last); !saved) return saved;
    if (auto saved = store.save_hard_state({{tip.term}, consensus::kNobody}); !saved) return saved;
    return store.mark_restored();
  }

  // The log contains the hash and state root of every block, so its root authenticates the whole backup.
  [[nodiscard]] Result<void> execute() const {
    auto started = start_storage(genesis_, offline_storage(staging_));
    if (!started) return started.error();
    const auto& log = started->restored.executed.log;
    if (log.size() != proof_.checkpoint.size || log.root() != proof_.checkpoint.root)
      return invalid_backup(UserMessage("its {} blocks do not produce the root hash that the voters signed",
                                        blocks_.tip().height));
    return started->storage.ledger->flush();
  }

  // meta/ first and chain/ last: a node refuses to start from a checkpoint without its blocks.
  [[nodiscard]] Result<void> install() const {
    ledger::DiskCalls& disk = ledger::system_disk();
    for (const char* store : {"meta", "index", "state", "chain"}) {
      const std::string target = config_.data_dir / store;
      if (disk.rename(staging_ / store, target) != 0) return ledger::disk_error("cannot create {}", target);
      if (auto synced = ledger::sync_directory(disk, config_.data_dir); !synced) return synced;
    }
    return {};
  }

  const ledger::Genesis& genesis_;
  const NodeConfig& config_;
  const BackupProof& proof_;
  const fs::path staging_;
  BackupValidator blocks_;
};

Result<void> check_has_no_stores(const fs::path& data_dir) {
  std::string found;
  for (const char* store : {"chain", "meta", "state", "index", "views", "ahead", "past"}) {
    if (ledger::file_exists(ledger::system_disk(), data_dir / store))
      found += std::string(found.empty() ? "" : ", ") + store + "/";
  }
  if (found.empty()) return {};
  return error(Code::E_FILE,
               UserMessage("{} already contains {}: stop the node and move these away before restoring",
                           data_dir.string(), found));
}

}  // namespace

std::uint64_t backup_log_size(std::string_view voters_file) {
  proto::ProvenVoters proven;
  return read_message_file(voters_file, "voters", proven) ? size_of_note(proven.note()) : 0;
}

Result<BackupContents> write_backup(const ledger::Genesis& genesis, const BackupSource& source,
                                    const fs::path& directory) {
  if (auto made = create_private_directory(directory, "specify a new directory"); !made) return made.error();
  auto contents = write_backup_files(genesis, source, directory);
  if (std::error_code ignored; !contents) fs::remove_all(directory, ignored);
  return contents;
}

Result<BackupContents> restore_backup(const ledger::Genesis& genesis, const NodeConfig& config,
                                      const fs::path& directory,
                                      std::span<const proto::RecoveryPlan> accepted) {
  ledger::DiskCalls& disk = ledger::system_disk();
  if (auto empty = check_has_no_stores(config.data_dir); !empty) return empty.error();
  const auto voters = ledger::read_file(disk, directory / kBackupVotersFile, ledger::kProofFileBytesMax);
  if (!voters)
    return error(Code::E_FILE,
                 UserMessage("{} is not a complete backup: {}", directory.string(), voters.error().detail));
  auto chain = ledger::ChainFileReader::open(directory / kBackupChainFile);
  if (!chain) return chain.error();
  if ((*chain)->genesis().genesis != genesis.bytes())
    return error(Code::E_CHAIN,
                 UserMessage("{} is damaged or a backup of another chain: its genesis is not {}",
                             directory.string(), config.genesis.string()));
  const auto proof = verify_backup_proof(genesis, crypto::as_text(*voters));
  if (!proof) return proof.error();
  if (proof->note != (*chain)->final_note())
    return invalid_backup("its two files have different checkpoints");

  if (auto made = ledger::create_directory(disk, config.data_dir); !made)
    return error(Code::E_FILE, made.error().detail);
  const fs::path staging = config.data_dir / "restoring";
  if (auto made = create_private_directory(staging, "delete it unless another restore is running"); !made)
    return made.error();
  auto contents = BackupRestore(genesis, config, *proof, staging).run(**chain, accepted);
  std::error_code ignored;
  fs::remove_all(staging, ignored);
  return contents;
}

}  // namespace circula::node
