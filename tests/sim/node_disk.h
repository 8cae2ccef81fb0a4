// The data directory of a simulated node that runs on the storage of the product, LevelDB, runs and all, and what
// goes wrong with its disk. It starts as the daemon does (node/chain/node_storage.h).
//
// Faults happen to the node alone: whoever reads its ledger from outside meets a good disk, but for rot,
// which find_rot() brings to light.
//
// Threads: one. Crash: stop() first, then end_process() or lose_power().
#pragma once

#include <functional>
#include <memory>
#include <optional>

#include "ledger/storage/disk_reserve.h"
#include "node/chain/node_storage.h"
#include "tests/sim/sim_disk.h"

namespace circula::sim {

// Faults of the disks of one seed; each family is off in half of the seeds.
struct DiskPlan {
  SimDisk::Faults faults;
  std::uint64_t full_every_ms = 0;  // mean; 0: never
  std::uint64_t rot_every_ms = 0;   // of state/ and index/
  std::size_t work_bytes = 0;

  // Of seeds with nodes that run on LevelDB; in the others all keep their rows in memory.
  [[nodiscard]] static std::optional<DiskPlan> draw(std::uint64_t seed, bool fails);
};

class NodeDisk {
 public:
  NodeDisk(const ledger::Genesis& genesis, const DiskPlan& plan, std::uint64_t seed);

  // `begin` may fill an empty chain from a snapshot, or let one that is far behind skip ahead.
  using Begin = std::function<ledger::Result<void>(const node::SnapshotJoin::Place&,
                                                   const node::ChainStore::Recovered&)>;
  [[nodiscard]] ledger::Result<node::Replica::Restored> start(Begin begin = {}, bool skips_ahead = false);
  [[nodiscard]] node::ChainStore& store() { return *storage_.store; }
  [[nodiscard]] ledger::Storage& index() { return *storage_.index; }
  // As a node does before it writes the block.
  [[nodiscard]] ledger::Result<void> mark_rules(const ledger::Block& block);
  // Where the past is executed (node/chain/past_fill.h). Closed before the node stops.
  [[nodiscard]] ledger::Result<std::unique_ptr<ledger::Storage>> open_past();
  // Of this start. The node gives it back, destroyed, before it stops.
  [[nodiscard]] std::unique_ptr<ledger::Ledger> take_ledger() { return std::move(storage_.ledger); }

  // What the node itself asks of its storage: here the disk may fail.
  template <class Call>
  auto use(Call call) {
    if (faults_on_) disk_.faults = plan_.faults;
    auto answer = call();
    disk_.faults = {};
    return answer;
  }

  // The last read that failed since the previous call, even if the reader ignored the error.
  [[nodiscard]] std::optional<ledger::Error> take_read_failure() { return std::exchange(read_failure_, {}); }

  // What time brings, once a tick: somebody fills the disk or makes room, a bit flips. True: the node may
  // write.
  [[nodiscard]] bool tick(std::uint64_t now_ms, bool faults_on);
  // Which bound its files break, by how many are open or how large they are; empty: none.
  [[nodiscard]] std::string broken_bound(std::uint64_t height) const;
  void heal();
  [[nodiscard]] bool rots() const { return plan_.rot_every_ms != 0; }
  // Whether all of state/ and index/ can still be read.
  [[nodiscard]] bool is_readable() const;

  // The process ends, or the machine, in one of its next calls that change something.
  void die_soon(std::uint64_t calls) { disk_.lose_power_in(calls); }
  [[nodiscard]] bool is_dark() const { return disk_.is_dark(); }
  void end_process();
  void lose_power();

  // REQUIRES: between a stop and a start, but for back_up().
  void back_up() { copy_.copy_from(disk_); }
  void replace(bool by_empty);
  void rot_chain() { (void)disk_.rot(random_.chance(500'000) ? "/data/chain" : "/data/meta"); }

 private:
  void close();
  [[nodiscard]] ledger::Result<std::unique_ptr<ledger::Storage>> open(ledger::StoreOptions options);

  const ledger::Genesis& genesis_;
  DiskPlan plan_;
  Random random_;
  SimDisk disk_;
  SimDisk copy_;
  ledger::DiskReserve reserve_;
  bool faults_on_ = false;
  std::uint64_t full_until_ms_ = 0;
  std::optional<ledger::Error> read_failure_;
  node::NodeStorage storage_;
};

}  // namespace circula::sim
