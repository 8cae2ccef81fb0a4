// The four stores of a node, and how it starts from them: the same steps for the daemon and for a simulated
// node.
//
//   chain/ and meta/   must be whole: E_STORAGE_CORRUPT otherwise, and the node does not start
//   state/ and index/  can be made again from chain/: what is corrupt is moved to quarantine-state/,
//                      and what has another release's format is removed
//   ahead/             the state of a snapshot that a node far behind is skipping ahead to, until it is whole
//   past/              the state that it had before: what lies between is executed on it
//                      (node/chain/past_fill.h)
//
// Crash: at any point, doing it again is right. Threads: one.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "ledger/storage/disk_calls.h"
#include "ledger/storage/open_store.h"
#include "node/chain/chain_store.h"
#include "node/chain/snapshot_join.h"
#include "node/replica/replica.h"

namespace circula::node {

struct NodeStorage {
  std::unique_ptr<ledger::Storage> chain, meta, state, index;
  std::unique_ptr<ChainStore> store;
  std::unique_ptr<ledger::Ledger> ledger;
};

struct StorageOptions {
  std::string directory;  // exists
  ledger::DiskCalls& disk;
  // Opens the store `name`, and may add to the options what concerns neither its place nor its kind.
  std::function<ledger::Result<std::unique_ptr<ledger::Storage>>(const std::string& name,
                                                                 ledger::StoreOptions options)>
      open;
  // May fill an empty chain from a snapshot. `present` is what is there.
  std::function<ledger::Result<void>(const SnapshotJoin::Place& place, const ChainStore::Recovered& present)>
      begin = {};
  bool skips_ahead = false;  // also a chain that is not empty: it is far behind
  // Asked between blocks when many are executed, and while all subjects are read.
  std::function<bool()> told_to_stop = {};
  std::size_t subject_cache_bytes = ledger::SubjectCache::kBytesMax;
};

struct StartedStorage {
  NodeStorage storage;
  Replica::Restored restored;  // with the incarnation of this start
};

[[nodiscard]] ledger::StoreOptions store_options(ledger::DiskCalls& disk, std::string directory,
                                                 ledger::Instance instance);

// From now on only a program that has these rules opens the stores of this directory; chain/ first, since all
// others are made from it. To be done before a block that brings them is written: an older program would take it
// for rot.
[[nodiscard]] ledger::Result<void> mark_rules(ledger::DiskCalls& disk, const std::string& directory,
                                              std::uint32_t rules);
[[nodiscard]] ledger::Result<void> mark_rules(ledger::DiskCalls& disk, const std::string& directory,
                                              const ledger::Block& block);

// A database's directory and what is in it; it may be missing.
[[nodiscard]] ledger::Result<void> remove_store(ledger::DiskCalls& disk, const std::string& directory);

// For commands that open the stores of a stopped node.
[[nodiscard]] StorageOptions offline_storage(std::string directory);

// Only chain/ and meta/.
[[nodiscard]] ledger::Result<NodeStorage> open_chain(const ledger::Genesis& genesis,
                                                     const StorageOptions& options);

// Opens everything, and executes the blocks that are known to be final. `genesis` must outlive the result.
[[nodiscard]] ledger::Result<StartedStorage> start_storage(const ledger::Genesis& genesis,
                                                           const StorageOptions& options);

}  // namespace circula::node
