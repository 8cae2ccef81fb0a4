// What a node lacks that began with a snapshot, or skipped ahead to one: the blocks before it, fetched
// backwards down to its own, each proven by the one that stands on it, then executed beside the living
// ledger, which gives index/ its older rows. At the snapshot's block both must come out the same.
//
// Crash: blocks that were fetched stay; execution goes on where its own state was flushed.
// Thread rule: one thread, not the execution thread. `state` is a store of its own, empty or as of one of its
// own blocks, and of no use afterwards.
#pragma once

#include <memory>
#include <optional>

#include "ledger/ledger.h"
#include "node/chain/chain_store.h"
#include "node/finality/snapshot.pb.h"

namespace circula::node {

class PastFill {
 public:
  struct Place {
    const ledger::Genesis& genesis;
    ChainStore& store;
    ledger::Storage& index;  // of the living ledger
    ledger::Storage& state;
    std::size_t subject_cache_bytes = ledger::SubjectCache::kBytesMax;
  };
  [[nodiscard]] static ledger::Result<PastFill> begin(Place place);

  [[nodiscard]] std::uint64_t base() const { return base_; }
  // Blocks that are fetched, then blocks that are executed.
  [[nodiscard]] std::uint64_t fetched_from() const { return first_; }
  [[nodiscard]] std::uint64_t executed_to() const { return ledger_ ? ledger_->position().height : 0; }

  [[nodiscard]] bool wants_blocks() const { return first_ > kept_ + 1; }
  [[nodiscard]] proto::SnapshotMessage question() const;
  // False when whoever answered has no such blocks, or lied.
  [[nodiscard]] ledger::Result<bool> on_answer(const proto::SnapshotMessage& answer);
  // Executes some blocks; true when all are. REQUIRES: !wants_blocks().
  [[nodiscard]] ledger::Result<bool> execute_some();

 private:
  explicit PastFill(Place place)
      : place_(place), members_(MemberLog::ByHeight{{0, place.genesis.configuration()}}) {}
  [[nodiscard]] ledger::Result<void> check_joint() const;

  Place place_;
  std::uint64_t base_ = 0;
  std::uint64_t kept_ = 0;   // own blocks, all final
  std::uint64_t first_ = 0;  // lowest block above them that is there
  Digest parent_{};          // the hash of the one before it
  MemberLog members_;        // who may have signed them
  std::unique_ptr<ledger::Ledger> ledger_;
};

}  // namespace circula::node
