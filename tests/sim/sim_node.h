// One node of a simulated world: what survives a power cut, and what runs.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "ledger/storage/memory_storage.h"
#include "node/chain/past_fill.h"
#include "node/chain/snapshot_service.h"
#include "node/replica/replica.h"
#include "tests/sim/node_disk.h"

namespace circula::sim {

using node::NodeNumber;

class World;

class SimNode {
 public:
  SimNode(World& world, NodeNumber id);

  void start();
  // Power cut: the process and every write in flight are gone; a write may have reached the disk all the
  // same.
  void crash();
  // Nothing goes wrong with its disk any more, and the node runs. What has rotted is found.
  void heal_disk();
  void back_up();
  // The height of the newest promise in the copy; 0: none.
  [[nodiscard]] std::uint64_t copied_promise() const { return copy_.promise ? copy_.promise->height : 0; }
  // What the operator puts in after a crash: the newest copy, or an empty disk. REQUIRES: !alive().
  void replace_disk(bool by_empty);
  // Flips a bit in chain/ or meta/, checks that a start fails or loses nothing, and restores the disk.
  // REQUIRES: the node crashed while it was idle.
  void try_start_with_rot();
  // Somebody has exchanged two disks: the node must not start from this one. REQUIRES: neither is alive().
  void refuse_disk_of(SimNode& other);
  [[nodiscard]] bool alive() const { return replica_ != nullptr; }
  [[nodiscard]] NodeNumber id() const { return id_; }
  [[nodiscard]] node::Replica& replica() { return *replica_; }
  [[nodiscard]] ledger::Ledger& ledger() { return *ledger_; }
  [[nodiscard]] std::uint64_t life() const { return life_; }
  // Whether the block stands on the disk, and whether in the log, which is ahead of it.
  [[nodiscard]] bool stores(std::uint64_t height, const crypto::Digest& hash) const;
  [[nodiscard]] bool has_in_log(std::uint64_t height, const crypto::Digest& hash) const;

  // What is on its disk.
  [[nodiscard]] const std::map<std::uint64_t, node::BlockPtr>& chain() const { return disk_.chain; }
  // So that it can give the past to those that lack it, now or later.
  [[nodiscard]] bool has_all_blocks() const {
    return files_ && !disk_.chain.empty() && disk_.chain.size() == disk_.chain.rbegin()->first;
  }

  // Whom it lets in.
  [[nodiscard]] bool knows(NodeNumber other) const { return known_.contains(other); }
  void tick();
  void deliver(NodeNumber from, const std::shared_ptr<const crypto::Bytes>& frame);
  void submit(std::uint64_t token, const ledger::EnvelopePtr& envelope);
  // `executed`: the newest block that anybody has executed until now.
  void ask_for_latest(std::uint64_t token, std::uint64_t executed);
  void drain();  // carries out the replica's effects
  // What it says to a node that begins. REQUIRES: can_help()
  [[nodiscard]] std::optional<node::proto::SnapshotMessage> help(
      NodeNumber beginner, const node::proto::SnapshotMessage& question);
  [[nodiscard]] bool can_help() const { return alive() && files_ && !past_; }

 private:
  [[nodiscard]] const crypto::SigningKey& key(std::string_view suffix) const;
  void carry_out(node::ReplicaEffects effects);
  void check_read(const consensus::ReadOutcome& read);
  void deliver_verdict(const ledger::Envelope& envelope, bool is_signed);
  [[nodiscard]] ledger::Result<void> write(const std::vector<node::BlockWrite>& writes);
  void finish_writes();
  void place(const node::BlockWrite& write);
  void forget();  // all of this life
  void check_parents(const node::BlockWrite& write);
  [[nodiscard]] const node::BlockPtr* in_log(std::uint64_t height) const;
  [[nodiscard]] const node::BlockPtr* stored(std::uint64_t height) const;
  [[nodiscard]] node::Replica::Restored remember();
  void recover(node::Replica::Restored restored);

  // sim_node_files.cpp: on the storage of the product.
  void start_from_files();

  // sim_snapshots.cpp: beginning with a snapshot.
  [[nodiscard]] ledger::Result<void> begin_with_snapshot(const node::SnapshotJoin::Place& place,
                                                         const node::ChainStore::Recovered& present);
  [[nodiscard]] bool wants_to_skip();
  [[nodiscard]] ledger::Result<void> take_skip();
  [[nodiscard]] ledger::Result<void> take_past();
  void begin_service();
  [[nodiscard]] ledger::Result<void> begin_past();
  [[nodiscard]] ledger::Result<void> fill_past();

  [[nodiscard]] ledger::Result<void> claim(NodeDisk& disk) const;
  void check_kept(const node::Replica::Restored& restored);
  void look_at_disk();
  [[nodiscard]] ledger::Result<void> keep(const node::ReplicaEffects& effects);
  [[nodiscard]] ledger::Result<void> keep(const node::BlockCheckpoint& promise);
  [[nodiscard]] ledger::Result<ledger::ExecutedBlock> execute(const ledger::Block& block);
  [[nodiscard]] ledger::Result<void> flush();
  void replace_files(bool by_empty);
  void stop_files();
  void end(const ledger::Error& why);  // of the process, by itself

  World& world_;
  NodeNumber id_;
  std::uint64_t life_ = 0;  // grows with each start: events of an earlier life are void

  // Durable, and never without each other when they are copied.
  struct Disk {
    std::map<std::uint64_t, node::BlockPtr> chain;
    consensus::HardState hard_state;
    std::optional<node::BlockCheckpoint> promise;
    node::FinalCheckpoint final_checkpoint;
    std::map<std::uint64_t, node::FinalCheckpoint> handovers;
    std::uint64_t incarnation = 0;
    node::Standing::Kept standing;
    std::optional<ledger::proto::RulesInForce> agreed_rules;
  };
  Disk disk_;
  Disk copy_;
  consensus::HardState hard_state_before_;
  std::unique_ptr<ledger::MemoryStorage> state_ = std::make_unique<ledger::MemoryStorage>();
  std::unique_ptr<ledger::MemoryStorage> index_ = std::make_unique<ledger::MemoryStorage>();
  // In some seeds: then disk_ is what must be there, and the two above are empty.
  std::unique_ptr<NodeDisk> files_;
  std::unique_ptr<node::SnapshotService> service_;
  std::optional<node::PastFill> past_;  // of a node that began with a snapshot
  bool past_complete_ = false;          // as far as blocks go
  std::unique_ptr<ledger::Storage> past_state_;
  std::vector<node::BlockWrite> torn_;  // under way when everything stopped: all there, or nothing
  bool read_only_ = false;
  std::uint64_t healed_life_ = UINT64_MAX;  // in which its disk ceased to fail

  // Of this life.
  std::unique_ptr<ledger::Ledger> ledger_;
  std::unique_ptr<node::Replica> replica_;
  std::set<NodeNumber> known_;
  struct Write {
    node::BlockWrite blocks;
    std::uint64_t ends_us;
  };
  std::vector<Write> in_flight_;
  std::map<std::uint64_t, std::uint64_t> reads_;
  std::uint64_t next_write_at_us_ = 0;  // when the last one begins that is planned
  std::uint64_t disk_free_at_us_ = 0;   // and ends
  std::uint64_t flushed_at_us_ = 0;
};

}  // namespace circula::sim
