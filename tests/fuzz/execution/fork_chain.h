// A corpus chain up to some block, continued with other records and times. Its blocks are neither signed nor checked.
#pragma once

#include <optional>

#include "tests/fuzz/execution/samples.h"
#include "tests/search/inventory.h"

namespace circula::ledger::testing {

class ForkChain {
 public:
  ForkChain(const SampleChain& chain, std::size_t shared_blocks);

  [[nodiscard]] const Ledger& ledger() const { return *ledger_; }
  [[nodiscard]] const Inventory& inventory() const { return inventory_; }
  // The time of the next block.
  [[nodiscard]] std::uint64_t time_ms() const { return time_ms_; }
  void advance_to(std::uint64_t time_ms) { time_ms_ = std::max(time_ms_, time_ms); }

  // The dry run of a record after those of the open block. Nothing if a node would not admit it.
  [[nodiscard]] std::optional<DryRun> dry_run(const proto::Record& record) const;
  [[nodiscard]] std::size_t open_records() const { return open_.size(); }
  // Adds the record to the open block, and returns its id. Nothing if a node would not admit it.
  std::optional<Digest> add(const proto::Record& record);
  ExecutedBlock close_block();

  // Applies the configuration that the members have decided, if it is due. Otherwise, takes an upgrade from rules 1
  // from this block, because that needs no decision. REQUIRES: no open records.
  void configure(const BlockFrame* original = nullptr);

 private:
  ExecutedBlock execute(Block block);

  MemoryStorage state_, index_;
  std::unique_ptr<Ledger> ledger_;
  Inventory inventory_;
  std::uint64_t time_ms_ = 0;
  std::vector<EnvelopePtr> open_;  // one record each
};

}  // namespace circula::ledger::testing
