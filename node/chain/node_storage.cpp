#include "node/chain/node_storage.h"

#include <algorithm>
#include <cerrno>

#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/storage/directory.h"
#include "ledger/storage/disk_reserve.h"
#include "ledger/storage/durable_file.h"
#include "ledger/storage/earlier_store.h"
#include "node/chain/chain_scrub.h"
#include "node/runtime/event_log.h"
#include "node/runtime/fault_log.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr std::uint64_t kSubjectsPerLine = 500'000;  // some seconds

Result<std::unique_ptr<ledger::Storage>> open_named(const StorageOptions& options, ledger::Instance instance,
                                                    const std::string& name) {
  return options.open(name, store_options(options.disk, options.directory + "/" + name, instance));
}

std::uint32_t newest_rules(const ChainStore::Recovered& recovered) {
  return ledger::rules_of(recovered.members.rbegin()->second);
}

Result<void> open_state(const ledger::Genesis& genesis, const StorageOptions& options, std::uint32_t rules,
                        NodeStorage& storage) {
  auto state = open_named(options, ledger::Instance::kState, "state");
  if (!state) return state.error();
  auto index = open_named(options, ledger::Instance::kIndex, "index");
  if (!index) return index.error();
  if (auto marked = mark_rules(options.disk, options.directory, rules); !marked) return marked;
  const auto goes_on = [&options, told = std::uint64_t{0}](std::uint64_t subjects) mutable {
    if (subjects >= told + kSubjectsPerLine) {
      log_event(LogLevel::kInfo, "reads_subjects", {{"read", subjects}});
      told = subjects;
    }
    return !options.told_to_stop || !options.told_to_stop();
  };
  auto ledger = ledger::Ledger::open(genesis, **state, **index, ledger::rule_book(), goes_on,
                                     options.subject_cache_bytes);
  if (!ledger) return ledger.error();
  auto base = storage.store->base();
  if (!base) return base.error();
  if ((*ledger)->position().height + 1 < *base)
    return error(Code::E_STORAGE_CORRUPT, "state/ was lost, and the blocks needed to rebuild it are missing");
  storage.state = std::move(*state);
  storage.index = std::move(*index);
  storage.ledger = std::move(*ledger);
  return {};
}

Result<void> begin(const ledger::Genesis& genesis, const StorageOptions& options, const std::string& name,
                   ChainStore& store, const ChainStore::Recovered& present) {
  auto state = open_named(options, ledger::Instance::kState, name);
  if (!state) return state.error();
  auto index = open_named(options, ledger::Instance::kIndex, "index");
  if (!index) return index.error();
  return options.begin({genesis, **state, **index, store}, present);
}

// After a skip the state of the snapshot takes the place of the old one.
Result<void> change_states(const StorageOptions& options, const ChainStore& store) {
  auto base = store.base();
  if (!base) return base.error();
  std::vector<std::string> names;
  if (options.disk.list(options.directory, names) != 0)
    return ledger::disk_error("cannot list directory {}", options.directory);
  if (*base == 0 || std::ranges::count(names, "ahead") == 0) return {};
  const auto rename = [&](const std::string& from, const std::string& to) -> Result<void> {
    if (options.disk.rename(options.directory + from, options.directory + to) != 0)
      return ledger::disk_error("cannot rename {}", options.directory + from);
    return ledger::sync_directory(options.disk, options.directory);
  };
  // A crash may have come between the two.
  if (std::ranges::count(names, "past") == 0) {
    if (auto renamed = rename("/state", "/past"); !renamed) return renamed;
  }
  return rename("/ahead", "/state");
}

// The way by all blocks stays open until a snapshot is whole.
Result<void> skip_ahead(const ledger::Genesis& genesis, const StorageOptions& options, ChainStore& store,
                        const ChainStore::Recovered& present) {
  if (auto removed = remove_store(options.disk, options.directory + "/past"); !removed) return removed;
  auto begun = begin(genesis, options, "ahead", store, present);
  if (begun) return {};
  if (begun.error().code != Code::E_STORAGE_CORRUPT && begun.error().code != Code::E_DISK_FULL) return begun;
  log_event(LogLevel::kWarn, "not_skipped_ahead", {{"reason", begun.error().detail.text()}});
  return {};
}

Result<void> remove_quarantine(ledger::DiskCalls& disk, const std::string& quarantine) {
  for (const char* name : {"/state", "/index"}) {
    if (auto removed = remove_store(disk, quarantine + name); !removed) return removed;
  }
  return remove_store(disk, quarantine);
}

// Whether what is made again has room beside these stores, with as much to spare.
Result<bool> has_room_beside(ledger::DiskCalls& disk, const std::string& quarantine) {
  std::uint64_t bytes = 0;
  for (const char* name : {"/state", "/index"}) {
    const auto size = ledger::directory_bytes(disk, quarantine + name);
    if (!size) return size.error();
    bytes += *size;
  }
  std::uint64_t free = 0;
  if (disk.free_space(quarantine, free) != 0)
    return ledger::disk_error("cannot determine the free space of {}", quarantine);
  return free >= 2 * bytes + ledger::kWritableFromBytes;
}

// Both: neither can be made again without the other. One copy is kept, for whoever looks for the cause.
Result<void> move_state_away(const StorageOptions& options) {
  const std::string quarantine = options.directory + "/quarantine-state";
  if (auto removed = remove_quarantine(options.disk, quarantine); !removed) return removed;
  if (auto created = ledger::create_directory(options.disk, quarantine); !created) return created;
  for (const char* name : {"/state", "/index"}) {
    if (options.disk.rename(options.directory + name, quarantine + name) != 0 && errno != ENOENT)
      return ledger::disk_error("cannot move {}", options.directory + name);
  }
  if (auto synced = ledger::sync_directory(options.disk, quarantine); !synced) return synced;
  if (auto synced = ledger::sync_directory(options.disk, options.directory); !synced) return synced;
  auto room = has_room_beside(options.disk, quarantine);
  if (!room) return room.error();
  return *room ? Result<void>() : remove_quarantine(options.disk, quarantine);
}

// An empty chain may begin with a snapshot first.
Result<ChainStore::Recovered> recover(const ledger::Genesis& genesis, const StorageOptions& options,
                                      ChainStore& store) {
  auto recovered = store.recover();
  if (!recovered || !options.begin) return recovered;
  if (recovered->tip.height != 0) {
    // Not while the past of an earlier snapshot waits to be executed: its rows would never come.
    auto base = store.base();
    if (!base) return base.error();
    if (!options.skips_ahead || *base != 0) return recovered;
    if (auto skipped = skip_ahead(genesis, options, store, *recovered); !skipped) return skipped.error();
    return store.recover();
  }
  if (auto forgotten = store.forget(); !forgotten)
    return forgotten.error();  // what a crash left of a beginning
  auto begun = begin(genesis, options, "state", store, *recovered);
  if (!begun && begun.error().code == Code::E_STORAGE_CORRUPT) {
    if (auto moved = move_state_away(options); !moved) return moved.error();
    begun = begin(genesis, options, "state", store, *recovered);
  }
  if (!begun) return begun.error();
  return store.recover();
}

// Only what is durable in chain/ is executed, promised or made final. A chain/ that ends before any of them
// was lost or taken from a backup, and the node may have forgotten what it acknowledged.
Result<void> check_chain_is_whole(const ChainStore::Recovered& recovered, std::uint64_t executed_height) {
  const std::uint64_t promised = recovered.finality.promise ? recovered.finality.promise->height : 0;
  const std::pair<std::uint64_t, const char*> known[] = {
      {recovered.finality.final_checkpoint.height, "the final checkpoint in meta/"},
      {promised, "the signing promise in meta/"},
      {executed_height, "the state in state/"}};
  for (const auto& [height, what] : known) {
    if (height <= recovered.tip.height) continue;
    return error(Code::E_STORAGE_CORRUPT, UserMessage("chain/ ends at block {}, but {} is at block {}",
                                                      recovered.tip.height, what, height));
  }
  return {};
}

// chain/ was lost, or its volume is not mounted: nothing in meta/ may go, since the blocks may come back.
Result<void> check_chain_is_there(const ChainStore& store) {
  auto last = store.last_height();
  if (!last) return last.error();
  if (*last != 0) return {};
  auto recovered = store.recover();
  if (!recovered) return recovered.error();
  return check_chain_is_whole(*recovered, 0);
}

// Before the node takes part. All blocks since genesis, when state/ is made again: what was done stays.
Result<void> execute_final(const StorageOptions& options, const NodeStorage& storage,
                           std::uint64_t final_height) {
  ledger::Ledger& ledger = *storage.ledger;
  while (ledger.position().height < final_height) {
    auto block = storage.store->block(ledger.position().height + 1);
    if (!block) return block.error();
    if (auto executed = execute_logged(ledger, **block); !executed) return executed.error();
    const bool stops = options.told_to_stop && options.told_to_stop();
    if (!stops && ledger.pending_bytes() < ledger::Ledger::kFlushBytes) continue;
    if (auto flushed = ledger.flush(); !flushed) return flushed;
    log_event(LogLevel::kInfo, "executes_what_is_final",
              {{"height", ledger.position().height}, {"of", final_height}});
    if (stops) return error(Code::E_UNAVAILABLE, "interrupted while executing final blocks");
  }
  return {};
}

Result<Replica::Restored> restore(const NodeStorage& storage, ChainStore::Recovered recovered) {
  auto incarnation = storage.store->begin_incarnation();
  if (!incarnation) return incarnation.error();
  auto standing = storage.store->standing();
  if (!standing) return standing.error();
  auto members = storage.ledger->members();
  if (!members) return members.error();
  auto base = storage.store->base();
  if (!base) return base.error();
  auto recoveries = storage.store->recoveries();
  if (!recoveries) return recoveries.error();
  auto agreed_rules = storage.store->agreed_rules();
  if (!agreed_rules) return agreed_rules.error();
  const std::uint64_t known =
      std::max(recovered.finality.final_checkpoint.height, std::max<std::uint64_t>(*base, 1) - 1);
  auto checkpoints = checkpoints_above(known, *storage.ledger);
  if (!checkpoints) return checkpoints.error();
  const bool whole = recovered.log.has_value();
  return Replica::Restored{
      recovered.hard_state,         std::move(recovered.log),      recovered.tip, storage.ledger->position(),
      std::move(*checkpoints),      std::move(recovered.finality), *incarnation,  std::move(*standing),
      std::move(recovered.members), std::move(members->next),      whole,         *base != 0,
      std::move(*recoveries),       std::move(*agreed_rules)};
}

// A node that skipped ahead may have voted before, and must not forget what for.
Result<void> check_can_begin_anew(const ChainStore& store) {
  auto kept = store.kept();
  if (!kept) return kept.error();
  if (*kept == 0) return {};
  return error(Code::E_STORAGE_CORRUPT,
               UserMessage("state/ is corrupt and cannot be rebuilt, because the blocks from {} onwards have "
                           "not been backfilled; replace this node",
                           *kept + 1));
}

// 0 if it is missing or damaged, since it is replaced anyway.
std::uint64_t height_of_earlier_index(const StorageOptions& options) {
  const std::string path = options.directory + "/index";
  if (!ledger::has_other_format(options.disk, path)) return 0;
  const auto index = ledger::open_earlier_store(store_options(options.disk, path, ledger::Instance::kIndex));
  if (!index) return 0;
  const auto height = ledger::LogIndex(**index).height();
  return height ? height->value_or(0) : 0;
}

// Before anything is deleted, so that a node whose chain is damaged can still run the previous version.
Result<void> check_can_replay(const StorageOptions& options, const ChainStore& store,
                              const ChainStore::Recovered& recovered) {
  if (!recovered.log)
    return error(Code::E_FORMAT_VERSION,
                 "this node is backfilling its history; run the previous version until it logs "
                 "history_complete, and then upgrade it");
  CIRCULA_TRY(check_chain_is_whole(recovered, height_of_earlier_index(options)));
  for (std::uint64_t height = 1; height <= recovered.tip.height; ++height) {
    CIRCULA_TRY(const auto block, store.stored(height));
    if (!block) return missing_block(height);
  }
  return {};
}

// Leaves the directory as after the loss of state/ and index/. They go last, each in one rename, so the next start
// continues after a crash.
//
// A new format is reached by rebuilding, so that a node never serves rows of an earlier one. This costs a
// replay of the chain on each node, and another for a downgrade.
Result<void> drop_other_formats(const StorageOptions& options, ChainStore& store) {
  const auto is_other = [&](const char* name) {
    return ledger::has_other_format(options.disk, options.directory + name);
  };
  const std::string quarantine = options.directory + "/quarantine-state";
  if (is_other("/state") || is_other("/index")) {
    CIRCULA_TRY(const auto recovered, store.recover());
    CIRCULA_TRY(check_can_replay(options, store, recovered));
    log_event(LogLevel::kInfo, "state_migrated", {{"blocks", recovered.tip.height}});
    CIRCULA_TRY(store.forget_base());
    CIRCULA_TRY(remove_store(options.disk, options.directory + "/ahead"));
    CIRCULA_TRY(remove_store(options.disk, options.directory + "/past"));
    CIRCULA_TRY(move_state_away(options));
  }
  return is_other("/quarantine-state/state") || is_other("/quarantine-state/index")
             ? remove_quarantine(options.disk, quarantine)
             : Result<void>();
}

}  // namespace

ledger::StoreOptions store_options(ledger::DiskCalls& disk, std::string directory,
                                   ledger::Instance instance) {
  ledger::StoreOptions options;
  options.instance = instance;
  options.directory = std::move(directory);
  options.disk = &disk;
  options.notes_corruption = instance == ledger::Instance::kState || instance == ledger::Instance::kIndex;
  return options;
}

Result<void> mark_rules(ledger::DiskCalls& disk, const std::string& directory, std::uint32_t rules) {
  for (const char* name : {"/chain", "/meta", "/state", "/index", "/ahead", "/past"}) {
    if (auto raised = ledger::raise_rules(disk, directory + name, rules); !raised) return raised;
  }
  return {};
}

Result<void> mark_rules(ledger::DiskCalls& disk, const std::string& directory, const ledger::Block& block) {
  if (block.frame.configuration.empty()) return {};
  const auto configuration = ledger::parse_canonical<MemberLog::Configuration>(block.frame.configuration);
  return configuration ? mark_rules(disk, directory, ledger::rules_of(*configuration)) : Result<void>();
}

Result<void> remove_store(ledger::DiskCalls& disk, const std::string& directory) {
  std::vector<std::string> names;
  if (disk.list(directory, names) != 0) {
    if (errno == ENOENT) return {};
    return ledger::disk_error("cannot list directory {}", directory);
  }
  for (const std::string& name : names) {
    if (disk.unlink(directory + "/" + name) != 0)
      return ledger::disk_error("cannot remove {}", directory + "/" + name);
  }
  if (disk.rmdir(directory) != 0) return ledger::disk_error("cannot remove {}", directory);
  return {};
}

StorageOptions offline_storage(std::string directory) {
  return {std::move(directory), ledger::system_disk(),
          [](const std::string&, ledger::StoreOptions options) -> Result<std::unique_ptr<ledger::Storage>> {
            auto opened = ledger::open_store(std::move(options));
            if (!opened) return opened.error();
            return std::unique_ptr<ledger::Storage>(std::move(*opened));
          }};
}

Result<NodeStorage> open_chain(const ledger::Genesis& genesis, const StorageOptions& options) {
  NodeStorage storage;
  auto chain = open_named(options, ledger::Instance::kChain, "chain");
  if (!chain) return chain.error();
  storage.chain = std::move(*chain);
  auto meta = open_named(options, ledger::Instance::kMeta, "meta");
  if (!meta) return meta.error();
  storage.meta = std::move(*meta);
  storage.store = std::make_unique<ChainStore>(*storage.chain, *storage.meta, genesis);
  if (auto claimed = storage.store->claim(); !claimed) return claimed.error();
  if (auto there = check_chain_is_there(*storage.store); !there) return there.error();
  if (auto settled = storage.store->settle_beginning(); !settled) return settled.error();
  return storage;
}

Result<StartedStorage> start_storage(const ledger::Genesis& genesis, const StorageOptions& options) {
  auto chain = open_chain(genesis, options);
  if (!chain) return chain.error();
  NodeStorage storage = std::move(*chain);
  CIRCULA_TRY(drop_other_formats(options, *storage.store));
  auto recovered = recover(genesis, options, *storage.store);
  if (!recovered) return recovered.error();
  if (auto changed = change_states(options, *storage.store); !changed) return changed.error();
  const auto open = [&] { return open_state(genesis, options, newest_rules(*recovered), storage); };
  auto opened = open();
  if (!opened && opened.error().code == Code::E_STORAGE_CORRUPT) {
    log_event(LogLevel::kWarn, "state_rebuilt", {{"reason", opened.error().detail.text()}});
    if (auto good = check_can_begin_anew(*storage.store); !good) return good.error();
    // First, so that a crash in between leaves a state that is corrupt, and not a chain without one.
    auto forgotten = recovered->log ? storage.store->forget_base() : storage.store->forget();
    if (!forgotten) return forgotten.error();
    if (auto moved = move_state_away(options); !moved) return moved.error();
    if (!recovered->log) recovered = recover(genesis, options, *storage.store);
    if (!recovered) return recovered.error();
    opened = open();
  }
  if (!opened) return opened.error();
  if (auto whole = check_chain_is_whole(*recovered, storage.ledger->position().height); !whole)
    return whole.error();
  if (auto executed = execute_final(options, storage, recovered->finality.final_checkpoint.height); !executed)
    return executed.error();
  auto restored = restore(storage, std::move(*recovered));
  if (!restored) return restored.error();
  return StartedStorage{std::move(storage), std::move(*restored)};
}

}  // namespace circula::node
